package dev.rumor.rollouts;

import dev.rumor.api.Batches;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.NodeException;
import dev.rumor.api.WatcherGate;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyScope;
import dev.rumor.client.KeyUsage.CommandState;
import dev.rumor.client.KeyValue;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.security.Rights;
import dev.rumor.client.wire.CursorTracker;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The commands of the watchers on this member. Any thread can use this class.
///
/// The [marks][StagedValues#marks] in the cursor of a result name the staged values with which the command has run.
public final class CommandGates {

    /// A watcher reconnects when it reloads its credentials.
    static final Duration RETURN_TIME = Duration.ofSeconds(5);

    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    private static final int MAX_GATES = 4_096;
    private static final int MAX_TEXT_CHARACTERS = 120;
    private static final int MAX_JOB_REASON_CHARACTERS = 300;

    private static final int MAX_OUTPUT_CHARACTERS = 2_000;

    /// How long the output of a failure outlasts its watcher, or the return to the stable values.
    private static final Duration FAILURE_TIME = Duration.ofHours(1);

    private static final int MAX_ENDED = 64;

    /// See [dev.rumor.api.Session#openGate].
    public record Watcher(String client, List<String> prefixes, String program, boolean sharesOutput) {
        public Watcher {
            program = shorten(program);
        }
    }

    /// @param stagedKeys empty if the command had no staged values, or their rollout had ended
    private record Failure(String reason, String output, boolean isInRollout, List<String> stagedKeys, long nanos) {}

    /// The watchers that have ended with a failure.
    private final SequencedMap<Watcher, Command> ended = new LinkedHashMap<>();

    private final CursorCodec cursors;
    private final LongSupplier nanos;
    private final Runnable listener;
    private final BiConsumer<KeyValue, String> receipts;
    private final Set<Command> commands = new LinkedHashSet<>();

    /// The staged values that this member shows, by their mark and their key.
    private Map<Long, Map<String, KeyValue>> shown = Map.of();

    /// @param listener follows each result, and must not block
    /// @param receipts gets each staged value that has affected a job, with the name of the client
    CommandGates(String cluster, LongSupplier nanos, Runnable listener, BiConsumer<KeyValue, String> receipts) {
        this.receipts = receipts;
        this.cursors = new CursorCodec(cluster);
        this.nanos = nanos;
        this.listener = listener;
    }

    /// @param scope empty unless the watcher is a job
    public synchronized WatcherGate open(Watcher watcher, Optional<KeyScope> scope, Supplier<Rights> rights) {
        Command command = new Command(watcher, scope, rights);
        Optional.ofNullable(ended.remove(watcher)).ifPresent(earlier -> command.lastFailure = earlier.lastFailure);
        ended.values().removeIf(command::isSameJob); // its sources have changed
        commands.stream()
                .filter(each -> each.isClosed && command.continues(each))
                .findFirst()
                .ifPresent(command::replace);
        if (commands.size() >= MAX_GATES) {
            throw new NodeException(ErrorCode.OVERLOADED, "the limit is " + MAX_GATES + " watchers with a command");
        }
        commands.add(command);
        return command;
    }

    synchronized void setShown(Map<Long, Map<String, KeyValue>> values) {
        shown = values;
        Set<Long> marks = values.keySet();
        commands.forEach(each -> each.needed.keySet().retainAll(marks));
        commands.forEach(each -> each.failures.keySet().retainAll(marks));
        commands.removeIf(each -> each.isClosed && Collections.disjoint(each.shownAtClose, marks));
    }

    /// @param isSoaking a watcher may end after the member has become healthy
    synchronized List<Gate> gates(List<String> keys, long mark, BooleanSupplier isSoaking) {
        Set<Watcher> accepting = commands.stream()
                .filter(each -> each.isWorkingProcess() && each.applied.contains(mark))
                .map(each -> each.watcher)
                .collect(Collectors.toSet());
        List<Gate> gates = new ArrayList<>();
        for (Command each : commands) {
            List<String> covered = each.watched(keys);
            String failure = each.failures.get(mark);
            boolean isReplaced = failure == null
                    && each.aliveNanos.isPresent()
                    && !each.isWorkingProcess()
                    && accepting.contains(each.watcher);
            if (!covered.isEmpty()
                    && !isReplaced
                    && (!each.isClosed
                            || failure != null
                            || each.shownAtClose.contains(mark) && isSoaking.getAsBoolean())) {
                gates.add(each.gate(mark, failure, covered));
            }
        }
        return gates.stream().distinct().toList();
    }

    synchronized List<CommandUse> uses() {
        ended.values().removeIf(each -> !each.hasRecentFailure());
        return Stream.concat(commands.stream().filter(each -> !each.isClosed), ended.values().stream())
                .map(Command::use)
                .distinct()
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

        /// The staged keys that had a part in the files of a job, by their mark.
        private final Map<Long, Set<String>> needed = new HashMap<>();

        private Optional<KeyScope> scope;
        private Set<Long> applied = Set.of();
        private Set<Long> shownAtClose = Set.of();
        private boolean isClosed;
        private long closedNanos;

        private final CursorTracker sent = new CursorTracker("");

        /// The hash of the cursor in the last result. A cursor can be long, and its parts can have any order.
        private Optional<Long> reported = Optional.empty();

        /// Empty unless this is a process of a watch with a name.
        private OptionalLong aliveNanos = OptionalLong.empty();

        private boolean hasFailed;
        private Optional<Failure> lastFailure = Optional.empty();

        Command(Watcher watcher, Optional<KeyScope> scope, Supplier<Rights> rights) {
            this.watcher = watcher;
            this.name = scope.isPresent()
                    ? "the job '" + watcher.program() + "'"
                    : "the command '" + watcher.program() + "'";
            this.scope = scope;
            this.rights = rights;
        }

        boolean isSameJob(Command other) {
            return scope.isPresent()
                    && name.equals(other.name)
                    && watcher.client().equals(other.watcher.client())
                    // The sources of a job can change, but each prefix of a program is another watch.
                    && (aliveNanos.isEmpty() && other.aliveNanos.isEmpty() || watcher.equals(other.watcher));
        }

        /// Whether this is a process of a watch that has had a result, and still gives signs of life.
        boolean isWorkingProcess() {
            return aliveNanos.isPresent()
                    && !isClosed
                    && (reported.isPresent() || hasFailed)
                    && nanos.getAsLong() - aliveNanos.getAsLong() <= MAX_SILENCE.toNanos();
        }

        boolean continues(Command earlier) {
            return isSameJob(earlier)
                    || name.equals(earlier.name) && watcher.prefixes().equals(earlier.watcher.prefixes());
        }

        void replace(Command earlier) {
            failures.putAll(earlier.failures);

            commands.remove(earlier);
        }

        List<String> watched(List<String> keys) {
            return CommandUse.watched(keys, watcher.prefixes(), rights.get());
        }

        private Set<String> needed(long mark) {
            return needed.computeIfAbsent(mark, any -> new HashSet<>());
        }

        /// The scope describes the files that the job has just made. For a single key, it assumes nothing.
        private void noteResult(KeyScope result, long mark, Map<String, KeyValue> values) {
            for (String key : watched(List.copyOf(values.keySet()))) {
                if (needed(mark).contains(key) || !result.affected(List.of(key)).isEmpty()) {
                    needed(mark).add(key);
                    receipts.accept(values.get(key), watcher.client());
                }
            }
        }

        Gate gate(long mark, @Nullable String failure, List<String> keys) {
            if (failure != null) {
                return Gate.command(name, Verdict.FAILING, failure, keys);
            }
            if (isClosed && nanos.getAsLong() - closedNanos >= RETURN_TIME.toNanos()) {
                return Gate.command(
                        name, Verdict.FAILING, scope.isPresent() ? "it has ended" : "its watcher has ended", keys);
            }
            if (isClosed || !applied.contains(mark)) {
                return Gate.command(name, Verdict.PENDING, "", keys);
            }
            Predicate<String> isNeeded = key -> scope.isEmpty() || needed(mark).contains(key);
            return Gate.command(
                            name,
                            Verdict.PASSING,
                            "",
                            keys.stream().filter(isNeeded).toList())
                    .withUnneeded(keys.stream().filter(isNeeded.negate()).toList());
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
            var command = KeyResults.command(watcher.program(), state(), reason, output, false);
            return new CommandUse(
                    watcher.client(),
                    watcher.prefixes(),
                    rights.get(),
                    !isClosed,
                    watcher.sharesOutput(),
                    command,
                    failure.filter(_ -> state() != CommandState.FAILED)
                            .map(Failure::stagedKeys)
                            .orElse(List.of()),
                    scope);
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
        public void setScope(KeyScope newest) {
            change(() -> {
                // A scope lists a manifest only until a new one has released the keys that the job was ignoring.
                scope.ifPresent(
                        old -> shown.keySet().forEach(mark -> needed(mark).addAll(old.manifests())));
                scope = scope.map(old -> newest);
            });
        }

        @Override
        public void succeeded(String cursor) {
            change(() -> accept(cursor));
        }

        private void accept(String cursor) {
            applied = marks(cursor);
            shown.forEach((mark, values) ->
                    scope.filter(any -> applied.contains(mark)).ifPresent(result -> noteResult(result, mark, values)));
            reported = hash(cursor);
            hasFailed = false;
            // The stable values return within moments, and the operator has not seen the output yet.
            lastFailure = lastFailure.filter(Failure::isInRollout);
        }

        @Override
        public void failed(String cursor, String reason, String output) {
            change(() -> fail(position(cursor).map(StagedValues::marksIn).orElse(Set.of()), reason, output));
        }

        @Override
        public void refused(String cursor, String reason, String output, List<String> keys) {
            if (keys.isEmpty()) {
                failed(cursor, reason, output);
                return;
            }
            change(() -> {
                accept(cursor);
                Set<Long> marks = new HashSet<>(applied);
                marks.removeIf(mark -> keys.stream().noneMatch(shown.getOrDefault(mark, Map.of())::containsKey));
                fail(marks, reason, output);
            });
        }

        private void fail(Set<Long> marks, String reason, String output) {
            String text = scope.isPresent() ? ShortText.first(reason, MAX_JOB_REASON_CHARACTERS) : shorten(reason);
            marks.stream().filter(shown::containsKey).forEach(mark -> failures.putIfAbsent(mark, text));

            hasFailed = true;
            String lines = ShortText.last(output, MAX_OUTPUT_CHARACTERS);
            List<String> keys = marks.stream()
                    .flatMap(mark -> shown.getOrDefault(mark, Map.of()).keySet().stream())
                    .toList();
            lastFailure = Optional.of(new Failure(text, lines, !marks.isEmpty(), keys, nanos.getAsLong()));
        }

        @Override
        public void processAlive() {
            synchronized (CommandGates.this) {
                aliveNanos = OptionalLong.of(nanos.getAsLong());
            }
        }

        @Override
        public void close() {
            change(() -> {
                if (!isClosed) {
                    isClosed = true;
                    closedNanos = nanos.getAsLong();
                    shownAtClose = Set.copyOf(shown.keySet());
                    // The node can see the new connection of a job before the end of the old one.
                    Optional<Command> next = commands.stream()
                            .dropWhile(each -> each != this)
                            .filter(each -> !each.isClosed && isSameJob(each))
                            .findFirst();
                    if (next.isPresent()) {
                        next.get().replace(this);
                        next.get().lastFailure = next.get().lastFailure.or(() -> lastFailure);
                    } else if (hasRecentFailure()) {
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
