package dev.rumor.state.search;

import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.state.TestNode;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.WriterState;
import dev.rumor.state.sync.MapSync;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// One node in a [Search]: a real map, and a model of its logs and its member list. An instance never changes.
///
/// The number of a record equals its timestamp.
record SearchNode(
        Origin own, Snapshot map, Map<Origin, List<StateRecord>> logs, Set<Origin> members, boolean keepsDeletions) {

    static final Origin A = new Origin("a", 1);
    static final Origin NEW_A = new Origin("a", 2);
    static final Origin B = new Origin("b", 1);

    static SearchNode empty(Origin own, boolean keepsDeletions) {
        return new SearchNode(own, new StateMap().snapshot(), Map.of(), Set.of(A, B), keepsDeletions);
    }

    StateMap open() {
        StateMap opened = new StateMap(map);
        members.forEach(member -> opened.setPresence(member, WriterState.REACHABLE));
        return opened;
    }

    private SearchNode changed(Consumer<StateMap> change) {
        StateMap opened = open();
        change.accept(opened);
        return new SearchNode(own, opened.snapshot(), logs, members, keepsDeletions);
    }

    private SearchNode withLog(Origin origin, List<StateRecord> log) {
        Map<Origin, List<StateRecord>> next = new TreeMap<>(logs);
        next.put(origin, log);
        return new SearchNode(own, map, next, members, keepsDeletions);
    }

    SearchNode withMembers(Origin... next) {
        return new SearchNode(own, map, logs, Set.of(next), keepsDeletions);
    }

    private SearchNode rejoined() {
        return new SearchNode(NEW_A, map, logs, Set.of(NEW_A, B), keepsDeletions);
    }

    private List<StateRecord> log(Origin origin) {
        return logs.getOrDefault(origin, List.of());
    }

    SearchNode append(Origin origin, StateRecord record) {
        StateRecordId id = new StateRecordId(origin, record.timestamp());
        SearchNode applied = changed(opened -> {
            if (id.number() <= opened.applied(origin)) {
                opened.repair(id, 0, opened.missingPart(id, record));
            } else {
                opened.apply(id, 0, record);
            }
        });
        return applied.withLog(
                origin, Stream.concat(log(origin).stream(), Stream.of(record)).toList());
    }

    private int commonLength(SearchNode other, Origin origin) {
        return (int) log(origin).stream().takeWhile(other.log(origin)::contains).count();
    }

    /// A node refuses records that do not continue its log.
    SearchNode fetch(SearchNode source, Origin origin) {
        SearchNode next = origin.equals(NEW_A) ? withMembers(NEW_A, B) : this;
        int common = commonLength(source, origin);
        if (common == log(origin).size()) {
            for (StateRecord record :
                    source.log(origin).subList(common, source.log(origin).size())) {
                next = next.append(origin, record);
            }
        }
        return next;
    }

    SearchNode fetchAll(SearchNode source) {
        SearchNode next = this;
        for (Origin origin : source.logs.keySet()) {
            next = next.fetch(source, origin);
        }
        return next;
    }

    /// A node that learns of own records which it lacks was restored, and takes a new origin.
    SearchNode compare(SearchNode source) {
        SearchNode next =
                changed(opened -> TestNode.sync(new MapSync(opened, 1, true), source.open(), new ArrayList<>()));
        return own.equals(A)
                        && next.map.progress().of(A).number()
                                > map.progress().of(A).number()
                ? next.rejoined()
                : next;
    }

    SearchNode removeTombstones() {
        return changed(keepsDeletions ? opened -> opened.removeTombstones(_ -> true) : TestNode::forgetDeletions);
    }

    /// Moves the own continuation of the log of [#A] to a branch, if the other node has another one.
    SearchNode resolveFork(SearchNode other) {
        List<StateRecord> log = log(A);
        int common = commonLength(other, A);
        if (common == log.size() || common == other.log(A).size()) {
            return this;
        }
        Origin branch = new Branch(A, new Position(log.get(common).timestamp(), 7)).target();
        long after = common == 0 ? 0 : log.get(common - 1).timestamp();
        return changed(opened -> opened.moveRecords(A, after, branch))
                .withLog(A, log.subList(0, common))
                .withLog(branch, log.subList(common, log.size()))
                .rejoined();
    }

    /// Equal for two nodes that behave in the same way.
    String identity() {
        StringBuilder text = new StringBuilder().append(own).append(new TreeSet<>(members));
        text.append(map.removedTimestamp())
                .append(map.progress().origins())
                .append(map.cursor())
                .append(map.entries().hash());
        map.entries().list("").forEach(entry -> text.append(entry.isTombstone()));
        map.deletions().buckets().values().forEach(bucket -> text.append(bucket.hash()));
        logs.forEach((origin, log) -> text.append(origin)
                .append(log.stream().map(StateRecord::timestamp).toList()));
        return text.toString();
    }
}
