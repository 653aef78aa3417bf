package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// The newest report of each member, and the members that this node reaches through them.
///
/// An edge exists if both ends report that they hear each other. The edges of this node are its watches that are up.
final class Graph {

    /// @param news the reports that the neighbours of this node may lack
    record Changes(List<Origin> reached, List<Origin> lost, List<Report> news) {}

    private enum Validity {
        CURRENT,
        /// The member has been unreachable for some time. Its old edges must not revive other members when it
        /// returns, so the report counts only after a peer has sent it again.
        EXPIRED,
        /// See [Challenges].
        OVERRULED
    }

    private static final class Vertex {
        private final Origin origin;
        private @Nullable Report report;
        private Validity validity = Validity.CURRENT;
        private boolean isReachable;

        /// When the report has arrived, or the reachability has changed.
        private long changedAt;

        /// The number of the last search that has found this vertex.
        private int foundBy;

        private Vertex(Origin origin) {
            this.origin = origin;
        }

        private @Nullable Report current() {
            return validity == Validity.CURRENT ? report : null;
        }

        private List<Contact> contacts() {
            Report current = current();
            return current == null ? List.of() : current.contacts();
        }

        /// Whether this vertex is the second end of an edge that the other one reports.
        private boolean confirms(Vertex other) {
            Report current = current();
            return current != null && current.phase() != Report.Phase.ENDING && current.hears(other.origin);
        }

        private boolean hasEnded() {
            Report current = current();
            return current != null && current.phase() == Report.Phase.ENDING;
        }
    }

    private final Clock clock;
    private final Vertex self;
    private final Map<Origin, Vertex> vertices = new LinkedHashMap<>();
    private final Set<Vertex> neighbours = new LinkedHashSet<>();

    /// The vertices that have a new report or a new watch since the last [#update].
    private final Set<Vertex> pending = new LinkedHashSet<>();

    /// The unreachable vertices whose reports have not expired.
    private final Set<Vertex> detached = new LinkedHashSet<>();

    /// New edges only extend the reachable part. Only a lost edge needs a search of the whole graph.
    private boolean hasLostEdge;

    private int searches;
    private int reachable = 1;
    private int version;
    private int hashVersion = -1;
    private long hash;

    Graph(Origin origin, Clock clock) {
        this.clock = clock;
        this.self = vertex(origin);
        self.isReachable = true;
    }

    private Vertex vertex(Origin origin) {
        return vertices.computeIfAbsent(origin, Vertex::new);
    }

    // --- changes, which take effect with the next update

    void setNeighbour(Origin origin, boolean isNeighbour) {
        Vertex vertex = vertex(origin);
        if (isNeighbour) {
            neighbours.add(vertex);
            pending.add(vertex);
        } else {
            hasLostEdge |= neighbours.remove(vertex);
        }
    }

    /// Whether [#put] would use this report.
    boolean lacks(Report report) {
        Vertex vertex = vertices.get(report.origin());
        return vertex == null
                || vertex.report == null
                || report.version() > vertex.report.version()
                || report.version() == vertex.report.version() && vertex.validity == Validity.EXPIRED;
    }

    void put(Report report) {
        Vertex vertex = vertex(report.origin());
        if (vertex.isReachable && vertex != self) {
            hasLostEdge |= report.phase() == Report.Phase.ENDING
                    || vertex.contacts().stream()
                            .anyMatch(each -> each.state() == Report.State.HEARD && !report.hears(each.member()));
        }
        vertex.report = report;
        vertex.validity = Validity.CURRENT;
        vertex.changedAt = clock.now();
        pending.add(vertex);
    }

    /// The report was forged, so its version does not count either.
    void discard(Origin origin) {
        vertex(origin).report = null;
        hasLostEdge = true;
    }

    void overrule(Origin origin) {
        vertex(origin).validity = Validity.OVERRULED;
        hasLostEdge = true;
    }

    boolean needsUpdate() {
        return hasLostEdge || !pending.isEmpty();
    }

    // --- reachability

    Changes update() {
        Set<Vertex> news = new LinkedHashSet<>();
        // The last report of a member that has just become unreachable can say why.
        pending.stream().filter(each -> each.isReachable).forEach(news::add);
        Changes changes = new Changes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        if (hasLostEdge) {
            search(List.of(self), (from, to) -> true);
            for (Vertex vertex : vertices.values()) {
                setReachable(vertex, vertex.foundBy == searches, changes, news);
            }
        } else {
            List<Vertex> starts = pending.stream().filter(this::isAttached).toList();
            for (Vertex vertex : search(starts, (from, to) -> !to.isReachable)) {
                setReachable(vertex, true, changes, news);
            }
        }
        pending.stream().filter(each -> !each.isReachable).forEach(detached::add);
        for (Vertex vertex : news) {
            Report report = vertex.current();
            if (report != null) {
                changes.news.add(report);
            }
        }
        pending.clear();
        hasLostEdge = false;
        version++;
        return changes;
    }

    private void setReachable(Vertex vertex, boolean isReachable, Changes changes, Set<Vertex> news) {
        if (vertex.isReachable == isReachable) {
            return;
        }
        vertex.isReachable = isReachable;
        vertex.changedAt = clock.now();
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

    private boolean isAttached(Vertex vertex) {
        if (vertex.isReachable || vertex.hasEnded()) {
            return vertex.isReachable;
        }
        return neighbours.contains(vertex)
                || vertex.contacts().stream()
                        .map(this::heard)
                        .anyMatch(each -> each != null && each.isReachable && each != self && each.confirms(vertex));
    }

    /// Returns the starts and the vertices that are connected to them, and marks them with the number of this search.
    private List<Vertex> search(List<Vertex> starts, BiPredicate<Vertex, Vertex> mayUse) {
        searches++;
        List<Vertex> found = new ArrayList<>();
        starts.forEach(each -> add(each, found));
        for (int k = 0; k < found.size(); k++) {
            Vertex from = found.get(k);
            if (from == self) {
                neighbours.stream()
                        .filter(to -> to.foundBy != searches && !to.hasEnded() && mayUse.test(from, to))
                        .forEach(to -> add(to, found));
                continue;
            }
            for (Contact contact : from.contacts()) {
                Vertex to = heard(contact);
                if (to != null && to.foundBy != searches && to.confirms(from) && mayUse.test(from, to)) {
                    add(to, found);
                }
            }
        }
        return found;
    }

    private void add(Vertex vertex, List<Vertex> found) {
        vertex.foundBy = searches;
        found.add(vertex);
    }

    private @Nullable Vertex heard(Contact contact) {
        return contact.state() == Report.State.HEARD ? vertices.get(contact.member()) : null;
    }

    /// Whether a path leads to this member whose links are all shorter than the direct one.
    boolean hasShorterLinksTo(Origin member) {
        long direct = Rings.distance(self.origin, member);
        return search(List.of(self), (from, to) -> Rings.distance(from.origin, to.origin) < direct)
                .contains(vertices.get(member));
    }

    Map<Origin, Integer> distancesFrom(Origin source) {
        Map<Origin, Integer> distances = new LinkedHashMap<>();
        List<Vertex> found = new ArrayList<>(List.of(vertex(source)));
        distances.put(source, 0);
        for (int k = 0; k < found.size(); k++) {
            Vertex from = found.get(k);
            int next = distances.getOrDefault(from.origin, 0) + 1;
            for (Contact contact : from.contacts()) {
                Vertex to = heard(contact);
                if (to != null && to.confirms(from) && distances.putIfAbsent(to.origin, next) == null) {
                    found.add(to);
                }
            }
        }
        return distances;
    }

    // --- old reports

    /// Lets the reports expire that have been unreachable since this time. Only a member keeps its version.
    void expire(long before, Roster roster) {
        detached.removeIf(vertex -> {
            boolean isOld = vertex.changedAt < before && !pending.contains(vertex) && !neighbours.contains(vertex);
            if (isOld && !roster.isMember(vertex.origin)) {
                vertices.remove(vertex.origin);
            } else if (isOld && vertex.validity == Validity.CURRENT) {
                vertex.validity = Validity.EXPIRED;
            }
            return isOld;
        });
    }

    /// Lets [#expire] examine the origins that are no longer members.
    void membersChanged(Roster roster) {
        if (reachable < vertices.size()) {
            vertices.values().stream()
                    .filter(each -> !each.isReachable && !roster.isMember(each.origin))
                    .forEach(detached::add);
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
        List<Report> reports = new ArrayList<>();
        for (Vertex vertex : vertices.values()) {
            Report report = vertex.current();
            if (vertex.isReachable && report != null && vertex.changedAt >= time) {
                reports.add(report);
            }
        }
        return reports;
    }

    long hash() {
        if (hashVersion != version) {
            hashVersion = version;
            hash = reports().stream().mapToLong(Report::versionHash).sum();
        }
        return hash;
    }

    /// Changes with each [#update].
    int version() {
        return version;
    }
}
