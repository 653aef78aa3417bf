package dev.rumor.state.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.map.StateMap;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/// Visits every order of a few writes, deliveries, comparisons and removals of tombstones on two nodes, with one
/// fault. From each state, the nodes then converge, and must have the last write of the key `x`.
final class Search {

    enum Fault {
        NONE,
        /// The node `a` returns to any of its earlier states.
        RESTORE,
        /// The node `b` removes `a`, and trims its logs before `a` returns.
        REMOVAL
    }

    enum Wrong {
        RETURNED_KEY,
        LOST_WRITE
    }

    /// @param saved the snapshot of `a`, or null
    private record State(
            SearchNode a,
            SearchNode b,
            SearchNode saved,
            boolean isAfterFault,
            List<StateRecord> records,
            String path) {

        State with(SearchNode node, String step) {
            boolean isB = node.own().equals(SearchNode.B);
            return new State(
                    isB ? a : node,
                    isB ? node : b,
                    saved,
                    isAfterFault,
                    records,
                    path + node.own().name() + " " + step + "; ");
        }

        State write(SearchNode node, List<Change> changes, String step) {
            StateRecord record = new StateRecord(records.size() + 1, changes);
            List<StateRecord> all =
                    Stream.concat(records.stream(), Stream.of(record)).toList();
            return new State(a, b, saved, isAfterFault, all, path).with(node.append(node.own(), record), step);
        }

        State afterFault() {
            return new State(a, b, null, true, records, path);
        }

        UUID identity(Function<SearchNode, String> identities) {
            List<String> encoded =
                    records.stream().map(each -> Arrays.toString(each.encode())).toList();
            String nodes = identities.apply(a) + identities.apply(b) + (saved == null ? "" : identities.apply(saved));
            String text = nodes + isAfterFault + encoded;
            return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
        }
    }

    private final Fault fault;
    private final int writes;
    private final boolean keepsDeletions;
    private final Set<UUID> visited = new HashSet<>();
    private final Deque<State> open = new ArrayDeque<>();

    /// The successors of a state share all nodes but one with it.
    private final Map<SearchNode, String> identities = new IdentityHashMap<>();

    /// @param keepsDeletions false if each removed tombstone exceeds the limit of the deletions
    Search(Fault fault, int writes, boolean keepsDeletions) {
        this.fault = fault;
        this.writes = writes;
        this.keepsDeletions = keepsDeletions;
    }

    int states() {
        return visited.size();
    }

    /// Returns the first wrong result with its shortest path, or an empty string.
    String run() {
        add(new State(
                SearchNode.empty(SearchNode.A, keepsDeletions),
                SearchNode.empty(SearchNode.B, keepsDeletions),
                null,
                false,
                List.of(),
                ""));
        while (!open.isEmpty()) {
            State state = open.remove();
            identities.clear();
            Optional<Wrong> wrong = converge(state);
            if (wrong.isPresent()) {
                return wrong.get() + ": " + state.path;
            }
            addSteps(state, state.a, state.b);
            addSteps(state, state.b, state.a);
            if (!state.isAfterFault) {
                addFault(state);
            }
        }
        return "";
    }

    private void add(State state) {
        if (visited.add(state.identity(node -> identities.computeIfAbsent(node, SearchNode::identity)))) {
            open.add(state);
        }
    }

    private void addSteps(State state, SearchNode node, SearchNode other) {
        StateMap map = node.open();
        int written = state.records.size();
        if (written < writes) {
            add(state.write(node, change(map, "x", new byte[] {(byte) written}), "sets x"));
            add(state.write(node, change(map, "x", null), "deletes x"));
            add(state.write(node, change(map, "y", null), "deletes y"));
        }
        other.logs().keySet().forEach(origin -> add(state.with(node.fetch(other, origin), "fetches " + origin)));
        add(state.with(node.compare(other), "compares"));
        add(state.with(node.removeTombstones(), "removes tombstones"));
    }

    private static List<Change> change(StateMap map, String key, byte[] value) {
        return List.of(new Change(key, value, Lifetime.PERMANENT, map.received(key, map.find(key))));
    }

    private void addFault(State state) {
        switch (fault) {
            case RESTORE ->
                add(
                        state.saved == null
                                ? new State(
                                        state.a, state.b, state.a, false, state.records, state.path + "snapshot of a; ")
                                : state.afterFault().with(state.saved, "is restored"));
            case REMOVAL -> add(state.afterFault().with(state.b.withMembers(SearchNode.B), "removes a"));
            case NONE -> {}
        }
    }

    private static Optional<Wrong> converge(State state) {
        SearchNode a = state.a.resolveFork(state.b);
        a = state.b.members().size() > 1 ? a.fetchAll(state.b) : a;
        SearchNode b = state.b.fetchAll(a);
        for (int round = 0; round < 2; round++) {
            a = a.compare(b);
            b = b.compare(a);
        }
        List<SearchNode> nodes = List.of(a, b);
        return b.logs().values().stream()
                .flatMap(List::stream)
                .filter(Search::changesX)
                .max(Comparator.comparing(StateRecord::timestamp))
                .flatMap(last -> nodes.stream()
                        .flatMap(node -> judge(node.map().get("x"), last, state).stream())
                        .findFirst());
    }

    /// A map can also have copied a later write whose only record the restore has destroyed.
    ///
    /// @param last the last write of `x` that a log still has
    private static Optional<Wrong> judge(KeyEntry value, StateRecord last, State state) {
        boolean isRight = value == null
                ? state.records.stream()
                        .anyMatch(each -> changesX(each) && each.hasNoValues() && each.timestamp() >= last.timestamp())
                : value.timestamp() >= last.timestamp();
        return isRight ? Optional.empty() : Optional.of(last.hasNoValues() ? Wrong.RETURNED_KEY : Wrong.LOST_WRITE);
    }

    private static boolean changesX(StateRecord record) {
        return record.changes().stream().anyMatch(change -> change.key().equals("x"));
    }
}
