package dev.rumor.services.checks;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.net.CheckProbe.Result;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.services.registry.NoticeItems;
import dev.rumor.services.registry.Registrations;
import dev.rumor.services.registry.Timers;
import dev.rumor.wire.entries.Registration.Check;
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
public final class CheckRunner {

    /// Runs a check once.
    public interface Attempts {

        /// Returns a task that aborts the attempt. The receiver runs later, on the serial executor.
        Runnable start(CheckDefinition check, Consumer<Result> receiver);
    }

    static final String EXPIRED = "TTL expired";

    /// A restart of an application must not remove its instance.
    private static final Duration MIN_DEREGISTER_AFTER = Duration.ofMinutes(1);

    /// Many checks that start together are spread over their interval.
    private static final Duration START_DELAY_PER_CHECK = Duration.ofMillis(1);

    private final Attempts attempts;
    private final Timers timers;
    private final OwnHealth health;
    private final Runnable requestWrite;
    private final Consumer<CheckState> listener;
    private final Map<String, Running> running = new HashMap<>();
    private final Set<Running> unstored = new LinkedHashSet<>();
    private final CheckResults results = new CheckResults();

    /// Every member holds these outputs, so their limit does not depend on the own heap.
    private final OutputBudget sharedOutputs = new OutputBudget(64 << 10);

    /// For the latest result and the last failure in [#results].
    private final OutputBudget localOutputs = new OutputBudget(512 << 10);

    /// @param requestWrite asks for a later call of [#writeResults]
    /// @param listener receives each change of a status, and the first reason of a failure
    public CheckRunner(
            Attempts attempts, Timers timers, OwnHealth health, Runnable requestWrite, Consumer<CheckState> listener) {
        this.attempts = attempts;
        this.timers = timers;
        this.health = health;
        this.requestWrite = requestWrite;
        this.listener = listener;
    }

    public CheckResults results() {
        return results;
    }

    /// The stored checks of one registration have changed. A check with the same definition continues undisturbed.
    public void stored(List<Check> before, List<Check> after) {
        for (Check old : before) {
            Running known = running.get(old.id());
            if (known != null
                    && known.runs(old)
                    && after.stream().noneMatch(each -> each.id().equals(old.id()))) {
                known.stop();
                results.remove(old.id());
                sharedOutputs.release(old.id());
                localOutputs.release(old.id());
                health.checkRemoved(old.id());
            }
        }
        for (Check check : after) {
            Running known = running.get(check.id());
            if (known != null && known.runs(check)) {
                known.stored = check.state();
                known.compare();
            } else if (!check.state().isMaintenance()) {
                if (known != null) {
                    known.stop();
                }
                // A new definition keeps the status, and the stored one can be outdated.
                boolean continues = known != null
                        && known.stored.serviceId().equals(check.state().serviceId());
                new Running(check, known != null && continues ? known.shared : health.startCheck(check.state()))
                        .start();
            }
        }
    }

    /// A restarted application registers only once, so the failure of its predecessor must not remove its instance.
    public void registeredAgain(Check check) {
        Running known = running.get(check.id());
        if (known != null) {
            known.scheduleRemoval();
            known.compare();
        }
    }

    /// Does nothing for a TTL check, or during a run.
    public void runNow(Check check) {
        Running known = running.get(check.id());
        if (known != null) {
            known.runOnce.run();
        }
    }

    /// Gives the check its initial status again.
    void restart(Check check) {
        Running known = running.get(check.id());
        CheckDefinition definition = check.definition();
        if (known != null && definition != null) {
            known.stop();
            new Running(check, check.withResult(definition.initialStatus(), "").state()).start();
        }
    }

    /// The application has reported the status of a TTL check. Returns whether other members have to learn it.
    boolean reported(String id, Result result) {
        Running check = running.get(id);
        CheckDefinition definition = check == null ? null : check.latest.definition();
        if (check == null || definition == null || definition.kind() != CheckDefinition.Kind.TTL) {
            return false;
        }
        check.awaitReport(definition.ttl());
        return check.set(result, System.nanoTime());
    }

    /// The state with the latest result.
    public CheckState latest(Check stored) {
        Running check = running.get(stored.id());
        return (check == null ? stored : check.latest).state();
    }

    /// Adds the output of a script, which can contain secrets.
    public CheckState latestWithDetail(Check stored) {
        Running check = running.get(stored.id());
        return check == null ? stored.state() : check.withDetail(check.latest.state());
    }

    /// Stores the changed statuses, and removes the instances that have been critical for too long.
    public void writeResults(Registrations registrations) {
        unstored.forEach(check -> writeResult(check.latest.id(), registrations));
    }

    void writeResult(String id, Registrations registrations) {
        Running check = running.get(id);
        if (check == null || registrations.check(id).filter(check::runs).isEmpty()) {
            return;
        }
        if (check.isOverdue) {
            registrations.remove(check.shared.serviceId());
        } else {
            registrations.setResult(id, check.shared.status(), check.shared.output());
        }
    }

    void compareAll() {
        running.values().forEach(Running::compare);
    }

    public void close() {
        List.copyOf(running.values()).forEach(Running::stop);
    }

    private Check admitShared(Check check) {
        CheckState state = check.state();
        sharedOutputs.release(check.id());
        return check.withResult(state.status(), sharedOutputs.admit(check.id(), state.status(), state.output()));
    }

    private final class Running {

        private Check latest;

        /// The state that all members should have. Another output alone does not change it, so steady checks cause no
        /// traffic.
        private CheckState shared;

        private CheckState stored;

        /// See [Result#detail]. It is not part of [#latest], because rollouts replicate that.
        private String detail = "";

        private boolean hasResult;
        private boolean wasRefused;
        private boolean isOverdue;
        private boolean isStopped;
        private Runnable runOnce = () -> {};
        private Runnable cancelTimer = () -> {};
        private Runnable cancelRemoval = () -> {};

        /// Null between two attempts.
        private @Nullable Runnable abortAttempt;

        Running(Check check, CheckState first) {
            stored = check.state();
            latest = admitShared(check.withResult(first.status(), first.output()));
            shared = latest.state();
        }

        boolean runs(Check check) {
            return check.id().equals(latest.id()) && Objects.equals(check.definition(), latest.definition());
        }

        void start() {
            running.put(latest.id(), this);
            results.put(latest, OptionalLong.empty());
            // A check that only lacks a result has not failed, and its next report can be hours away.
            if (!shared.output().equals(HealthNotice.NO_RESULT)) {
                scheduleRemoval();
            }
            compare();
            CheckDefinition definition = latest.definition();
            if (definition == null) {
                set(Result.critical("the file checks.key of the data directory was lost, or a downgrade has dropped"
                        + " the definition; register the check again"));
            } else if (definition.kind() == CheckDefinition.Kind.TTL) {
                awaitReport(health.firstTtl(latest.id(), definition.ttl()));
            } else {
                long nanos = START_DELAY_PER_CHECK.toNanos()
                        * running.size()
                        % definition.interval().toNanos();
                Thresholds thresholds = new Thresholds(definition);
                runOnce = () -> attempt(definition, thresholds);
                cancelTimer = timers.schedule(Duration.ofNanos(nanos), () -> repeat(definition.interval()));
            }
        }

        void awaitReport(Duration ttl) {
            cancelTimer.run();
            health.setDeadline(latest.id(), ttl);
            cancelTimer = timers.schedule(ttl, () -> {
                health.removeDeadline(latest.id());
                set(Result.critical(EXPIRED));
            });
        }

        private void repeat(Duration interval) {
            cancelTimer = timers.schedule(interval, () -> repeat(interval));
            runOnce.run();
        }

        private void attempt(CheckDefinition definition, Thresholds thresholds) {
            if (abortAttempt == null) {
                long began = System.nanoTime();
                abortAttempt = attempts.start(definition, result -> {
                    abortAttempt = null;
                    if (!isStopped) {
                        thresholds
                                .count(result.status())
                                .ifPresentOrElse(
                                        status -> set(
                                                new Result(
                                                        status, result.output(), result.detail(), result.isRefused()),
                                                began),
                                        this::keepStatus);
                    }
                });
            }
        }

        /// A passing check that has begun to fail is no evidence for a rollout, until it passes again.
        private void keepStatus() {
            if (latest.state().status() == CheckStatus.PASSING) {
                results.put(latest, OptionalLong.empty());
            }
        }

        void set(Result result) {
            set(result, System.nanoTime());
        }

        /// Returns whether the [#shared] state has changed.
        private boolean set(Result result, long began) {
            boolean hasOtherStatus = result.status() != shared.status()
                    || !hasResult && shared.output().equals(HealthNotice.NO_RESULT);
            // The name of a container resolves only after its start, so a refusal is often the second reason.
            boolean isRefused = result.isRefused();
            boolean hasFirstReason = result.status() != CheckStatus.PASSING
                    && (!hasResult || shared.output().isEmpty() || isRefused && !wasRefused)
                    && !result.output().equals(shared.output());
            wasRefused = isRefused || wasRefused && !hasOtherStatus;
            hasResult = true;
            detail = result.detail();
            String output = NoticeItems.transmitted(result.output());
            latest = latest.withResult(result.status(), localOutputs.admit(latest.id(), result.status(), output));
            results.put(latest, OptionalLong.of(began));
            if (hasOtherStatus) {
                scheduleRemoval();
            }
            if (hasOtherStatus || hasFirstReason) {
                shared = admitShared(latest.withResult(result.status(), output)).state();
                compare();
                listener.accept(withDetail(shared));
            }
            return hasOtherStatus || hasFirstReason;
        }

        CheckState withDetail(CheckState state) {
            return detail.isEmpty()
                    ? state
                    : latest.withResult(state.status(), state.output() + ": " + detail)
                            .state();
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
            boolean isStored =
                    shared.status() == stored.status() && shared.output().equals(stored.output());
            health.set(NoticeItems.of(shared), isStored);
            if (isOverdue || !isStored) {
                unstored.add(this);
                requestWrite.run();
            } else {
                unstored.remove(this);
            }
        }

        void stop() {
            isStopped = true;
            running.remove(latest.id());
            health.removeDeadline(latest.id());
            unstored.remove(this);
            cancelTimer.run();
            cancelRemoval.run();
            if (abortAttempt != null) {
                abortAttempt.run();
            }
        }
    }
}
