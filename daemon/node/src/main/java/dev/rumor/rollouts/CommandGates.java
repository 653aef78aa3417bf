package dev.rumor.rollouts;

import dev.rumor.api.Batches;
import dev.rumor.api.NodeException;
import dev.rumor.api.WatcherGate;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyUsage.CommandState;
import dev.rumor.client.protocol.CursorTracker;
import dev.rumor.client.protocol.KeyBatch;
import dev.rumor.client.security.Rights;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.usage.CommandUse;
import dev.rumor.usage.ShortText;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.CursorCodec;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The commands of the watchers on this member. Any thread can use this class.
///
/// The [marks][StagedValues#marks] in the cursor of a result name the staged values with which the command has run.
public final class CommandGates {

    /// A watcher reconnects when it reloads its credentials.
    static final Duration RETURN_TIME = Duration.ofSeconds(5);

    private static final int MAX_GATES = 4_096;
    private static final int MAX_TEXT_CHARACTERS = 120;

    private static final int MAX_OUTPUT_CHARACTERS = 2_000;

    /// How long the output of a failure outlasts its watcher, or the return to the stable values.
    private static final Duration FAILURE_TIME = Duration.ofHours(1);

    private static final int MAX_ENDED = 64;

    /// See [dev.rumor.api.Session#openGate].
    public record Watcher(String client, String prefix, String program, boolean sharesOutput) {
        public Watcher {
            program = shorten(program);
        }
    }

    private record Failure(String reason, String output, Set<Long> marks, long nanos) {}

    /// The watchers that have ended with a failure.
    private final SequencedMap<Watcher, Command> ended = new LinkedHashMap<>();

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

    public synchronized WatcherGate open(Watcher watcher, Supplier<Rights> rights) {
        Command command = new Command(watcher, rights);
        Optional.ofNullable(ended.remove(watcher)).ifPresent(earlier -> command.lastFailure = earlier.lastFailure);
        commands.stream()
                .filter(each -> each.isClosed
                        && each.watcher.prefix().equals(watcher.prefix())
                        && each.name.equals(command.name))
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

    /// @param isSoaking a watcher may end after the member has become healthy
    synchronized List<Gate> gates(List<String> keys, long mark, BooleanSupplier isSoaking) {
        return commands.stream()
                .filter(each -> each.covers(keys))
                .filter(each -> !each.isClosed
                        || each.failures.containsKey(mark)
                        || each.shownAtClose.contains(mark) && isSoaking.getAsBoolean())
                .map(each -> each.gate(mark, keys.stream().filter(each::covers).toList()))
                .toList();
    }

    synchronized List<CommandUse> uses() {
        ended.values().removeIf(each -> !each.hasRecentFailure());
        return Stream.concat(commands.stream().filter(each -> !each.isClosed), ended.values().stream())
                .map(Command::use)
                .toList();
    }

    private Set<Long> marks(String cursor) {
        return shown.isEmpty()
                ? Set.of()
                : position(cursor).map(StagedValues::marksIn).orElse(Set.of());
    }

    private Optional<Map<Origin, Long>> position(String cursor) {
        try {
            return Optional.of(cursors.decode(cursor));
        } catch (MalformedException invalid) {
            return Optional.empty();
        }
    }

    private Optional<Long> hash(String cursor) {
        return position(cursor)
                .map(parts -> parts.entrySet().stream()
                        .mapToLong(each -> Hash.combine(Hash.of(each.getKey()), each.getValue()))
                        .sum());
    }

    private void change(Runnable action) {
        synchronized (this) {
            action.run();
        }
        listener.run();
    }

    private static String shorten(String text) {
        return ShortText.first(text, MAX_TEXT_CHARACTERS);
    }

    private final class Command implements WatcherGate {

        private final Watcher watcher;
        private final String name;
        private final Supplier<Rights> rights;
        private final Map<Long, String> failures = new HashMap<>();
        private Set<Long> applied = Set.of();
        private Set<Long> shownAtClose = Set.of();
        private boolean isClosed;
        private long closedNanos;

        private final CursorTracker sent = new CursorTracker("");

        /// The hash of the cursor in the last result. A cursor can be long, and its parts can have any order.
        private Optional<Long> reported = Optional.empty();

        private boolean hasFailed;
        private Optional<Failure> lastFailure = Optional.empty();

        Command(Watcher watcher, Supplier<Rights> rights) {
            this.watcher = watcher;
            this.name = "the command '" + watcher.program() + "'";
            this.rights = rights;
        }

        boolean covers(List<String> keys) {
            return keys.stream().anyMatch(this::covers);
        }

        boolean covers(String key) {
            return key.startsWith(watcher.prefix()) && rights.get().allows(Rights.Action.GET, key);
        }

        Gate gate(long mark, List<String> keys) {
            String failure = failures.get(mark);
            if (failure != null) {
                return Gate.command(name, Verdict.FAILING, failure, keys);
            }
            if (isClosed && nanos.getAsLong() - closedNanos >= RETURN_TIME.toNanos()) {
                return Gate.command(name, Verdict.FAILING, "its watcher has ended", keys);
            }
            return Gate.command(
                    name, !isClosed && applied.contains(mark) ? Verdict.PASSING : Verdict.PENDING, "", keys);
        }

        boolean hasRecentFailure() {
            return lastFailure
                    .filter(each -> nanos.getAsLong() - each.nanos() < FAILURE_TIME.toNanos())
                    .isPresent();
        }

        CommandUse use() {
            Optional<Failure> failure = lastFailure.filter(any -> hasFailed || hasRecentFailure());
            String reason = failure.map(Failure::reason).orElse("");
            String output = failure.map(Failure::output).orElse("");
            var command = new KeyUsage.Command(watcher.program(), state(), reason, output, false);
            return new CommandUse(
                    watcher.client(), watcher.prefix(), rights.get(), !isClosed, watcher.sharesOutput(), command);
        }

        private CommandState state() {
            if (hasFailed || isClosed) {
                return CommandState.FAILED;
            }
            boolean isApplied = reported.isPresent() && reported.equals(hash(sent.cursor()));
            return isApplied ? CommandState.APPLIED : CommandState.PENDING;
        }

        @Override
        public Batches<KeyBatch> follow(Batches<KeyBatch> batches) {
            return batches.peek(batch -> {
                if (!batch.events().isEmpty() && batch.events().getLast() instanceof KeyEvent.Live(String cursor)) {
                    synchronized (CommandGates.this) {
                        sent.update(cursor);
                    }
                }
            });
        }

        @Override
        public void succeeded(String cursor) {
            change(() -> {
                applied = marks(cursor);
                reported = hash(cursor);
                hasFailed = false;
                // The stable values return within moments, and the operator has not seen the output yet.
                lastFailure = lastFailure.filter(each ->
                        each.marks().containsAll(applied) && !each.marks().equals(applied));
            });
        }

        @Override
        public void failed(String cursor, String reason, String output) {
            change(() -> {
                Set<Long> marks = position(cursor).map(StagedValues::marksIn).orElse(Set.of());
                marks.stream().filter(shown::contains).forEach(mark -> failures.putIfAbsent(mark, shorten(reason)));
                hasFailed = true;
                String lines = ShortText.last(output, MAX_OUTPUT_CHARACTERS);
                lastFailure = Optional.of(new Failure(shorten(reason), lines, marks, nanos.getAsLong()));
            });
        }

        @Override
        public void close() {
            change(() -> {
                if (!isClosed) {
                    isClosed = true;
                    closedNanos = nanos.getAsLong();
                    shownAtClose = shown;
                    if (hasRecentFailure()) {
                        ended.putLast(watcher, this);
                    }
                }
                if (ended.size() > MAX_ENDED) {
                    ended.pollFirstEntry();
                }
                if (shownAtClose.isEmpty()) {
                    commands.remove(this);
                }
            });
        }
    }
}
