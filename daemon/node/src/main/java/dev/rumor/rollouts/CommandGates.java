package dev.rumor.rollouts;

import dev.rumor.api.Batches;
import dev.rumor.api.NodeException;
import dev.rumor.api.Rollouts;
import dev.rumor.api.WatcherGate;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.protocol.KeyBatch;
import dev.rumor.client.security.Rights;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.wire.CursorCodec;
import dev.rumor.wire.MalformedException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The commands of the watchers on this member. Any thread can use this class.
///
/// The [marks][StagedValues#marks] in the cursor of a result name the staged values with which the command has run.
final class CommandGates {

    /// A watcher reconnects when it reloads its credentials.
    static final Duration RETURN_TIME = Duration.ofSeconds(5);

    private static final int MAX_GATES = 4_096;
    private static final int MAX_TEXT_CHARACTERS = 120;

    private final CursorCodec cursors;
    private final LongSupplier nanos;
    private final Runnable listener;
    private final Set<Command> commands = new LinkedHashSet<>();

    /// The marks of the values that this member shows.
    private Set<Long> shown = Set.of();

    /// @param listener follows each result, and must not block
    CommandGates(String cluster, LongSupplier nanos, Runnable listener) {
        this.cursors = new CursorCodec(cluster);
        this.nanos = nanos;
        this.listener = listener;
    }

    synchronized Rollouts.Gate open(String prefix, String program, Supplier<Rights> rights) {
        Command command = new Command(prefix, "the command '" + shorten(program) + "'", rights);
        commands.stream()
                .filter(each -> each.isClosed && each.prefix.equals(prefix) && each.name.equals(command.name))
                .findFirst()
                .ifPresent(earlier -> {
                    command.failures.putAll(earlier.failures);
                    commands.remove(earlier);
                });
        if (commands.size() >= MAX_GATES) {
            throw new NodeException(ErrorCode.OVERLOADED, "the limit is " + MAX_GATES + " watchers with a command");
        }
        commands.add(command);
        return command;
    }

    synchronized void setShown(Set<Long> marks) {
        shown = marks;
        commands.forEach(each -> each.failures.keySet().retainAll(marks));
        commands.removeIf(each -> each.isClosed && Collections.disjoint(each.shownAtClose, marks));
    }

    synchronized boolean covers(List<String> keys) {
        return commands.stream().anyMatch(each -> !each.isClosed && each.covers(keys));
    }

    /// @param isSoaking a watcher may end after the member has become healthy
    synchronized List<Gate> gates(List<String> keys, long mark, BooleanSupplier isSoaking) {
        return commands.stream()
                .filter(each -> each.covers(keys))
                .filter(each -> !each.isClosed
                        || each.failures.containsKey(mark)
                        || each.shownAtClose.contains(mark) && isSoaking.getAsBoolean())
                .map(each -> each.gate(mark))
                .toList();
    }

    private Set<Long> marks(String cursor) {
        try {
            return shown.isEmpty() ? Set.of() : StagedValues.marksIn(cursors.decode(cursor));
        } catch (MalformedException invalid) {
            return Set.of();
        }
    }

    private void change(Runnable action) {
        synchronized (this) {
            action.run();
        }
        listener.run();
    }

    private static String shorten(String text) {
        int[] kept = text.codePoints().limit(MAX_TEXT_CHARACTERS).toArray();
        return new String(kept, 0, kept.length);
    }

    private final class Command implements Rollouts.Gate, WatcherGate {

        private final String prefix;
        private final String name;
        private final Supplier<Rights> rights;
        private final Map<Long, String> failures = new HashMap<>();
        private Set<Long> applied = Set.of();
        private Set<Long> shownAtClose = Set.of();
        private boolean isClosed;
        private long closedNanos;

        Command(String prefix, String name, Supplier<Rights> rights) {
            this.prefix = prefix;
            this.name = name;
            this.rights = rights;
        }

        boolean covers(List<String> keys) {
            return keys.stream()
                    .anyMatch(key -> key.startsWith(prefix) && rights.get().allows(Rights.Action.GET, key));
        }

        Gate gate(long mark) {
            String failure = failures.get(mark);
            if (failure != null) {
                return new Gate(name, true, Verdict.FAILING, failure);
            }
            if (isClosed && nanos.getAsLong() - closedNanos >= RETURN_TIME.toNanos()) {
                return new Gate(name, true, Verdict.FAILING, "its watcher has ended");
            }
            return new Gate(name, true, !isClosed && applied.contains(mark) ? Verdict.PASSING : Verdict.PENDING, "");
        }

        @Override
        public Batches<KeyBatch> follow(Batches<KeyBatch> batches) {
            return batches;
        }

        @Override
        public void failed(String cursor, String reason, String output) {
            failed(cursor, reason);
        }

        @Override
        public void succeeded(String cursor) {
            change(() -> applied = marks(cursor));
        }

        @Override
        public void failed(String cursor, String reason) {
            change(() -> marks(cursor).stream()
                    .filter(shown::contains)
                    .forEach(mark -> failures.putIfAbsent(mark, shorten(reason))));
        }

        @Override
        public void close() {
            change(() -> {
                if (!isClosed) {
                    isClosed = true;
                    closedNanos = nanos.getAsLong();
                    shownAtClose = shown;
                }
                if (shownAtClose.isEmpty()) {
                    commands.remove(this);
                }
            });
        }
    }
}
