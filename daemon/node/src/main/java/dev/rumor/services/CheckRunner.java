package dev.rumor.services;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.net.CheckProbe.Result;
import dev.rumor.wire.Registration.Check;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the checks of this member, and knows which of their results are not stored yet.
final class CheckRunner {

    /// Runs a check once.
    interface Attempts {

        /// Returns a task that aborts the attempt. The receiver runs later, on the executor of this package.
        Runnable start(CheckDefinition check, Consumer<Result> receiver);
    }

    /// A restart of an application must not remove its instance.
    private static final Duration MIN_DEREGISTER_AFTER = Duration.ofMinutes(1);

    /// Many checks that start together are spread over their interval.
    private static final Duration START_DELAY_PER_CHECK = Duration.ofMillis(1);

    private final Attempts attempts;
    private final Timers timers;
    private final Runnable requestWrite;
    private final Consumer<CheckState> listener;
    private final Map<String, Running> running = new HashMap<>();
    private final Set<Running> unstored = new LinkedHashSet<>();
    private final CheckResults results = new CheckResults();

    /// @param requestWrite asks for a later call of [#writeResults]
    /// @param listener receives each change of a status
    CheckRunner(Attempts attempts, Timers timers, Runnable requestWrite, Consumer<CheckState> listener) {
        this.attempts = attempts;
        this.timers = timers;
        this.requestWrite = requestWrite;
        this.listener = listener;
    }

    CheckResults results() {
        return results;
    }

    /// The stored checks of one registration have changed. A check with the same definition continues undisturbed.
    void stored(List<Check> before, List<Check> after) {
        for (Check old : before) {
            Running known = running.get(old.id());
            if (known != null && known.runs(old) && after.stream().noneMatch(known::runs)) {
                known.stop();
            }
        }
        for (Check check : after) {
            Running known = running.get(check.id());
            if (known != null && known.runs(check)) {
                known.storedStatus = check.state().status();
                known.compare();
            } else if (!check.state().isMaintenance()) {
                if (known != null) {
                    known.stop();
                }
                new Running(check).start();
            }
        }
        before.stream().map(Check::id).filter(id -> !running.containsKey(id)).forEach(results::remove);
    }

    /// A restarted application registers only once, so the failure of its predecessor must not remove its instance.
    void registeredAgain(Check check) {
        Running known = running.get(check.id());
        if (known != null) {
            known.scheduleRemoval();
            known.compare();
        }
    }

    /// The application has reported the status of a TTL check.
    void reported(String id, Result result) {
        Running check = running.get(id);
        CheckDefinition definition = check == null ? null : check.latest.definition();
        if (check != null && definition != null && definition.kind() == CheckDefinition.Kind.TTL) {
            check.set(result);
            check.awaitReport(definition.ttl());
        }
    }

    /// The state with the latest result.
    CheckState latest(Check stored) {
        Running check = running.get(stored.id());
        return (check == null ? stored : check.latest).state();
    }

    /// Stores the changed statuses, and removes the instances that have been critical for too long.
    void writeResults(Registrations registrations) {
        for (Running check : unstored) {
            CheckState state = check.latest.state();
            boolean exists = registrations.check(state.id()).filter(check::runs).isPresent();
            if (exists && check.isOverdue) {
                registrations.remove(state.serviceId());
            } else if (exists) {
                registrations.setResult(state.id(), state.status(), state.output());
            }
        }
    }

    void close() {
        List.copyOf(running.values()).forEach(Running::stop);
    }

    private final class Running {

        private final Damping damping = new Damping();
        private Check latest;
        private CheckStatus storedStatus;
        private boolean isOverdue;
        private boolean isStopped;
        private Runnable cancelTimer = () -> {};
        private Runnable cancelRemoval = () -> {};

        /// Null between two attempts.
        private @Nullable Runnable abortAttempt;

        Running(Check stored) {
            latest = stored;
            storedStatus = stored.state().status();
        }

        boolean runs(Check check) {
            return check.id().equals(latest.id()) && Objects.equals(check.definition(), latest.definition());
        }

        void start() {
            running.put(latest.id(), this);
            results.put(latest.state(), OptionalLong.empty());
            scheduleRemoval();
            CheckDefinition definition = latest.definition();
            if (definition == null) {
                set(Result.critical("the file checks.key of the data directory was lost; register the check again"));
            } else if (definition.kind() == CheckDefinition.Kind.TTL) {
                awaitReport(definition.ttl());
            } else {
                long nanos = START_DELAY_PER_CHECK.toNanos()
                        * running.size()
                        % definition.interval().toNanos();
                cancelTimer = timers.schedule(Duration.ofNanos(nanos), () -> attempt(definition));
            }
        }

        void awaitReport(Duration ttl) {
            cancelTimer.run();
            cancelTimer = timers.schedule(ttl, () -> set(Result.critical("TTL expired")));
        }

        private void attempt(CheckDefinition definition) {
            cancelTimer = timers.schedule(definition.interval(), () -> attempt(definition));
            if (abortAttempt == null) {
                long began = System.nanoTime();
                abortAttempt = attempts.start(definition, result -> {
                    abortAttempt = null;
                    if (!isStopped && damping.accepts(result.status())) {
                        set(result, began);
                    }
                });
            }
        }

        void set(Result result) {
            set(result, System.nanoTime());
        }

        private void set(Result result, long began) {
            boolean hasChanged = result.status() != latest.state().status();
            latest = latest.withResult(result.status(), result.output());
            results.put(latest.state(), OptionalLong.of(began));
            if (hasChanged) {
                scheduleRemoval();
                compare();
                listener.accept(latest.state());
            }
        }

        private void scheduleRemoval() {
            cancelRemoval.run();
            isOverdue = false;
            CheckDefinition definition = latest.definition();
            if (latest.state().status() == CheckStatus.CRITICAL
                    && definition != null
                    && !definition.serviceId().isEmpty()
                    && !definition.deregisterAfter().isZero()) {
                Duration delay = Collections.max(List.of(definition.deregisterAfter(), MIN_DEREGISTER_AFTER));
                cancelRemoval = timers.schedule(delay, () -> {
                    isOverdue = true;
                    compare();
                });
            }
        }

        void compare() {
            if (isOverdue || latest.state().status() != storedStatus) {
                unstored.add(this);
                requestWrite.run();
            } else {
                unstored.remove(this);
            }
        }

        void stop() {
            isStopped = true;
            running.remove(latest.id());
            unstored.remove(this);
            cancelTimer.run();
            cancelRemoval.run();
            if (abortAttempt != null) {
                abortAttempt.run();
            }
        }
    }
}
