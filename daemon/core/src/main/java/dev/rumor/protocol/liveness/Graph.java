package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The newest report of each member, and the members that this node reaches through them.
///
/// An edge exists if both ends report that they hear each other. The edges of this node are its watches that are up.
final class Graph {

    /// @param news the vertices whose reports the peers of this node may lack
    /// @param isUrgent whether a report names a further lost member, has another phase or health, or completes
    ///     an edge of this node. Other nodes can need such an edge, although this node has used it before
    record Changes(List<Origin> reached, List<Origin> lost, List<Vertex> news, boolean isUrgent) {

        /// Otherwise, only links have changed that no path needs at the moment.
        boolean canChangeAnswers() {
            return isUrgent || !reached.isEmpty() || !lost.isEmpty();
        }
    }

    /// More than the maximum number of members.
    private static final int AVOIDED_STEP = 1 << 15;

    private final Clock clock;
    private final Vertex self;
    private final Vertices vertices;
    private final Set<Vertex> neighbours = new LinkedHashSet<>();

    /// The vertices that have a new report or a new watch since the last [#update].
    private List<Vertex> pending = new ArrayList<>();

    /// The unreachable vertices whose reports have not expired.
    private Set<Vertex> detached = new LinkedHashSet<>();

    /// The vertices that can have lost the edge to their parent since the last [#update], or can have found one.
    private List<Vertex> affected = new ArrayList<>();

    private boolean isUrgent;
    private int reachable = 1;
    private int version;
    private int hashVersion = -1;
    private long hash;

    /// The sum of the hashes of all vertices.
    private long hashSum;

    Graph(Origin origin, Clock clock) {
        this.clock = clock;
        this.vertices = new Vertices(Hash.combine(Hash.of(origin), clock.now()));
        this.self = vertex(origin);
        self.setReachable(true, 0);
        self.setParent(self);
    }

    private Vertex vertex(Origin origin) {
        return vertices.getOrCreate(origin);
    }

    // --- changes, which take effect with the next update

    void setNeighbour(Origin origin, boolean isNeighbour) {
        Vertex vertex = vertex(origin);
        if (isNeighbour) {
            neighbours.add(vertex);
            pending.add(vertex);
            affected.add(vertex);
        } else if (neighbours.remove(vertex)) {
            affected.add(vertex);
        }
    }

    /// Whether [#put] would use this report.
    boolean lacks(Report report) {
        Vertex vertex = vertices.get(report.origin());
        return vertex == null
                || vertex.report == null
                || report.version() > vertex.report.version()
                || report.version() == vertex.report.version() && vertex.isExpired;
    }

    void put(Report report) {
        Vertex vertex = vertex(report.origin());
        isUrgent = isUrgent
                || vertex == self
                || report.hears(self.origin) && !vertex.confirms(self)
                || addsFailure(report, vertex.current());
        vertex.noteArrival(report, clock.now());
        replace(vertex, report, false);
        pending.add(vertex);
    }

    private static boolean addsFailure(Report report, @Nullable Report before) {
        if (before == null
                || before.phase() != report.phase()
                || !before.health().equals(report.health())) {
            return true;
        }
        for (Contact each : report.contacts()) {
            if (each.state() != Report.State.HEARD && before.hears(each.member())) {
                return true;
            }
        }
        return false;
    }

    private void replace(Vertex vertex, @Nullable Report report, boolean isOverruled) {
        Report before = vertex.current();
        hashSum -= vertex.hash();
        vertex.setReport(report, isOverruled);
        hashSum += vertex.hash();
        if (vertex != self) {
            affected.add(vertex);
            addAffected(before, vertex.current(), vertex);
            if (reachable < vertices.size()) {
                addAffected(vertex.current(), before, null);
            }
        }
    }

    /// Notes the vertices with this parent that only the first report hears.
    private void addAffected(@Nullable Report report, @Nullable Report other, @Nullable Vertex parent) {
        for (Contact contact : report == null ? List.<Contact>of() : report.contacts()) {
            Vertex end = Vertex.confirms(other, contact.member()) ? null : heard(contact);
            if (end != null && end.parent == parent) {
                affected.add(end);
            }
        }
    }

    /// The report was forged, so its version does not count either.
    void discard(Origin origin) {
        replace(vertex(origin), null, false);
    }

    void overrule(Origin origin) {
        Vertex vertex = vertex(origin);
        replace(vertex, vertex.report, true);
    }

    boolean needsUpdate() {
        return !affected.isEmpty() || !pending.isEmpty();
    }

    // --- reachability

    Changes update() {
        Set<Vertex> news = LinkedHashSet.newLinkedHashSet(pending.size());
        for (Vertex vertex : pending) {
            if (vertex.isReachable) {
                news.add(vertex); // the last report of a member that has just become unreachable can say why
            }
        }
        Changes changes = new Changes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), isUrgent);
        isUrgent = false;
        affected.addAll(detachBranches());
        affected.addAll(attach());
        affected.forEach(vertex -> setReachable(vertex, vertex.parent != null, changes, news));
        for (Vertex vertex : pending) {
            if (!vertex.isReachable) {
                detached.add(vertex);
            }
        }
        changes.news.addAll(news);
        changes.news.removeIf(each -> each.current() == null);
        // A cleared collection would keep the memory of its largest size.
        pending = new ArrayList<>();
        affected = new ArrayList<>();
        detached = detached.isEmpty() ? new LinkedHashSet<>() : detached;
        version++;
        return changes;
    }

    private void setReachable(Vertex vertex, boolean isReachable, Changes changes, Set<Vertex> news) {
        if (vertex.isReachable == isReachable) {
            return;
        }
        hashSum -= vertex.hash();
        vertex.setReachable(isReachable, clock.now());
        hashSum += vertex.hash();
        reachable += isReachable ? 1 : -1;
        if (isReachable) {
            changes.reached.add(vertex.origin);
            news.add(vertex);
            detached.remove(vertex);
        } else {
            changes.lost.add(vertex.origin);
            detached.add(vertex);
        }
    }

    /// Takes the vertices out of the spanning tree whose paths in it have lost an edge, and returns them.
    private List<Vertex> detachBranches() {
        List<Vertex> branches = new ArrayList<>();
        for (Vertex vertex : affected) {
            if (vertex != self && vertex.parent != null && !hasEdge(vertex.parent, vertex)) {
                vertex.setParent(null);
                branches.add(vertex);
            }
        }
        for (int k = 0; k < branches.size(); k++) {
            for (Vertex child : heardBy(branches.get(k))) {
                if (child.parent == branches.get(k)) {
                    child.setParent(null);
                    branches.add(child);
                }
            }
        }
        return branches;
    }

    private List<Vertex> heardBy(Vertex vertex) {
        List<Vertex> heard = new ArrayList<>(vertex.contacts().size());
        for (Contact contact : vertex.contacts()) {
            if (heard(contact) instanceof Vertex other) {
                heard.add(other);
            }
        }
        return heard;
    }

    private boolean hasEdge(Vertex from, Vertex to) {
        return from == self ? neighbours.contains(to) && !to.hasEnded() : from.confirms(to) && to.confirms(from);
    }

    /// Attaches the affected vertices to the spanning tree if an edge leads to them, and all vertices behind them.
    /// Returns the attached vertices.
    private List<Vertex> attach() {
        List<Vertex> attached = new ArrayList<>();
        for (Vertex vertex : affected) {
            if (vertex.parent == null && findParent(vertex) instanceof Vertex parent) {
                vertex.setParent(parent);
                attached.add(vertex);
            }
        }
        for (int k = 0; k < attached.size(); k++) {
            Vertex from = attached.get(k);
            for (Contact contact : from.contacts()) {
                Vertex to = heard(contact);
                if (to != null && to.parent == null && to.confirms(from)) {
                    to.setParent(from);
                    attached.add(to);
                }
            }
        }
        return attached;
    }

    private @Nullable Vertex findParent(Vertex vertex) {
        if (hasEdge(self, vertex)) {
            return self;
        }
        for (Contact contact : vertex.contacts()) {
            Vertex other = heard(contact);
            if (other != null && other != self && other.parent != null && hasEdge(other, vertex)) {
                return other;
            }
        }
        return null;
    }

    private @Nullable Vertex heard(Contact contact) {
        return contact.state() == Report.State.HEARD ? vertices.get(contact.member()) : null;
    }

    /// Whether a path leads to this member whose links are all shorter than the direct one.
    boolean hasShorterLinksTo(Origin member) {
        long direct = Rings.distance(self.origin, member);
        Set<Vertex> found = new LinkedHashSet<>(List.of(self));
        ArrayDeque<Vertex> waiting = new ArrayDeque<>(found);
        Vertex goal = vertices.get(member);
        while (!waiting.isEmpty() && !found.contains(goal)) {
            Vertex from = waiting.remove();
            for (Vertex to : from == self ? neighbours : heardBy(from)) {
                if (!found.contains(to) && hasEdge(from, to) && Rings.distance(from.origin, to.origin) < direct) {
                    found.add(to);
                    waiting.add(to);
                }
            }
        }
        return found.contains(goal);
    }

    /// @param isAvoided a step to such a member is longer than any path without one
    Map<Origin, Integer> distancesFrom(Origin source, Predicate<Origin> isAvoided) {
        Map<Origin, Integer> distances = new LinkedHashMap<>();
        List<Vertex> found = new ArrayList<>(List.of(vertex(source)));
        distances.put(source, 0);
        for (int k = 0; k < found.size(); k++) {
            Vertex from = found.get(k);
            int distance = distances.getOrDefault(from.origin, 0);
            for (Contact contact : from.contacts()) {
                Vertex to = heard(contact);
                int next = distance + (isAvoided.test(contact.member()) ? AVOIDED_STEP : 1);
                if (to != null && to.confirms(from) && next < distances.getOrDefault(to.origin, Integer.MAX_VALUE)) {
                    distances.put(to.origin, next);
                    found.add(to);
                }
            }
        }
        return distances;
    }

    // --- old reports

    /// Lets the reports expire that have been unreachable since this time. Only a member keeps its version.
    void expire(long before, Roster roster) {
        Set<Vertex> changed = new LinkedHashSet<>(detached.isEmpty() ? List.of() : affected);
        detached.removeIf(vertex -> {
            boolean isOld = vertex.changedAt < before && !changed.contains(vertex) && !neighbours.contains(vertex);
            if (isOld && !roster.isMember(vertex.origin)) {
                vertices.remove(vertex);
            } else if (isOld) {
                vertex.expire();
            }
            return isOld;
        });
    }

    /// Lets [#expire] examine the origins that are no longer members.
    void membersChanged(Roster roster) {
        if (reachable < vertices.size()) {
            detached.addAll(vertices.matching(each -> !each.isReachable && !roster.isMember(each.origin)));
        }
    }

    // --- queries

    boolean isReachable(Origin origin) {
        Vertex vertex = vertices.get(origin);
        return vertex != null && vertex.isReachable;
    }

    /// The number of reachable nodes, including this one.
    int reachable() {
        return reachable;
    }

    int size() {
        return vertices.size();
    }

    /// Null unless a report describes the running process of this member.
    @Nullable
    Report current(Origin origin) {
        Vertex vertex = vertices.get(origin);
        return vertex == null || vertex.hasEnded() ? null : vertex.current();
    }

    /// The newest report of this origin, even if it does not count.
    @Nullable
    Report newest(Origin origin) {
        Vertex vertex = vertices.get(origin);
        return vertex == null ? null : vertex.report;
    }

    /// The reports of the reachable nodes. Two neighbours have the same ones, unless reports are on their way.
    List<Report> reports() {
        return reportsSince(Long.MIN_VALUE);
    }

    List<Report> reportsSince(long time) {
        return reportsOf(changedSince(time));
    }

    /// The reachable vertices that have got their report or their path since this time.
    List<Vertex> changedSince(long time) {
        return vertices.matching(each -> each.changedAt >= time && each.isReachable && each.current() != null);
    }

    static List<Report> reportsOf(List<Vertex> some) {
        List<Report> reports = new ArrayList<>(some.size());
        for (Vertex vertex : some) {
            if (vertex.current() instanceof Report report) {
                reports.add(report);
            }
        }
        return reports;
    }

    Vertices vertices() {
        return vertices;
    }

    long hash() {
        if (hashVersion != version) {
            hashVersion = version;
            hash = hashSum;
        }
        return hash;
    }

    /// Changes with each [#update].
    int version() {
        return version;
    }
}
