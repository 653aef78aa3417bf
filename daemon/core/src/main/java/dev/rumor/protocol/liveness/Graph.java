package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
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

        /// The vertices are numbered in the order of their creation.
        private final long number;

        private @Nullable Report report;
        private Validity validity = Validity.CURRENT;
        private boolean isReachable;

        /// The previous vertex on a path from this node; null if there is no path. These edges form a spanning tree,
        /// so a lost edge needs a search only of the branch behind it.
        private @Nullable Vertex parent;

        /// When the report has arrived, or the reachability has changed.
        private long changedAt;

        /// The number of the last search that has found this vertex.
        private int foundBy;

        private Vertex(Origin origin, long number) {
            this.origin = origin;
            this.number = number;
        }

        /// The share of this vertex in [Graph#hash].
        private long hash() {
            Report current = current();
            return isReachable && current != null ? current.versionHash() : 0;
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

    /// More than the maximum number of members.
    private static final int AVOIDED_STEP = 1 << 15;

    private final Clock clock;
    private final Vertex self;
    private final Map<Origin, Vertex> vertices = new LinkedHashMap<>();
    private final Set<Vertex> neighbours = new LinkedHashSet<>();

    /// The vertices that have a new report or a new watch since the last [#update].
    private final Set<Vertex> pending = new LinkedHashSet<>();

    /// The unreachable vertices whose reports have not expired.
    private final Set<Vertex> detached = new LinkedHashSet<>();

    /// The vertices that can have lost the edge to their parent since the last [#update].
    private final List<Vertex> endangered = new ArrayList<>();

    private boolean hasLostEdge;
    private long created;
    private int searches;
    private int reachable = 1;
    private int version;
    private int hashVersion = -1;
    private long hash;

    /// The sum of the hashes of all vertices.
    private long hashSum;

    Graph(Origin origin, Clock clock) {
        this.clock = clock;
        this.self = vertex(origin);
        self.isReachable = true;
        self.parent = self;
    }

    private Vertex vertex(Origin origin) {
        return vertices.computeIfAbsent(origin, _ -> new Vertex(origin, created++));
    }

    // --- changes, which take effect with the next update

    void setNeighbour(Origin origin, boolean isNeighbour) {
        Vertex vertex = vertex(origin);
        if (isNeighbour) {
            neighbours.add(vertex);
            pending.add(vertex);
        } else if (neighbours.remove(vertex)) {
            endanger(vertex);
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
        if (vertex.isReachable && vertex != self && removesEdge(report, vertex.contacts())) {
            endanger(vertex);
        }
        replace(vertex, report, Validity.CURRENT);
        vertex.changedAt = clock.now();
        pending.add(vertex);
    }

    private static boolean removesEdge(Report report, List<Contact> before) {
        for (Contact each : before) {
            if (each.state() == Report.State.HEARD && !report.hears(each.member())) {
                return true;
            }
        }
        return report.phase() == Report.Phase.ENDING;
    }

    /// Call this before the vertex loses an edge, while its report still names its children.
    private void endanger(Vertex vertex) {
        hasLostEdge = true;
        if (vertex != self) {
            endangered.add(vertex);
            endangered.addAll(children(vertex));
        }
    }

    private void replace(Vertex vertex, @Nullable Report report, Validity validity) {
        hashSum -= vertex.hash();
        vertex.report = report;
        vertex.validity = validity;
        hashSum += vertex.hash();
    }

    /// The report was forged, so its version does not count either.
    void discard(Origin origin) {
        Vertex vertex = vertex(origin);
        endanger(vertex);
        replace(vertex, null, vertex.validity);
    }

    void overrule(Origin origin) {
        Vertex vertex = vertex(origin);
        endanger(vertex);
        replace(vertex, vertex.report, Validity.OVERRULED);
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
        List<Vertex> examined = detachBranches();
        examined.addAll(attach(examined));
        if (hasLostEdge) {
            examined.sort(Comparator.comparingLong(each -> each.number));
        }
        examined.forEach(vertex -> setReachable(vertex, vertex.parent != null, changes, news));
        pending.stream().filter(each -> !each.isReachable).forEach(detached::add);
        for (Vertex vertex : news) {
            Report report = vertex.current();
            if (report != null) {
                changes.news.add(report);
            }
        }
        pending.clear();
        endangered.clear();
        hasLostEdge = false;
        version++;
        return changes;
    }

    private void setReachable(Vertex vertex, boolean isReachable, Changes changes, Set<Vertex> news) {
        if (vertex.isReachable == isReachable) {
            return;
        }
        hashSum -= vertex.hash();
        vertex.isReachable = isReachable;
        hashSum += vertex.hash();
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

    /// Takes the vertices out of the spanning tree whose paths in it have lost an edge, and returns them.
    private List<Vertex> detachBranches() {
        List<Vertex> branches = new ArrayList<>();
        for (Vertex vertex : endangered) {
            if (vertex.parent != null && !hasEdge(vertex.parent, vertex)) {
                vertex.parent = null;
                branches.add(vertex);
            }
        }
        for (int k = 0; k < branches.size(); k++) {
            for (Vertex child : children(branches.get(k))) {
                child.parent = null;
                branches.add(child);
            }
        }
        return branches;
    }

    private List<Vertex> children(Vertex parent) {
        List<Vertex> children = new ArrayList<>();
        for (Contact contact : parent.contacts()) {
            Vertex other = heard(contact);
            if (other != null && other != self && other.parent == parent && !children.contains(other)) {
                children.add(other);
            }
        }
        return children;
    }

    private boolean hasEdge(Vertex from, Vertex to) {
        return from == self ? neighbours.contains(to) && !to.hasEnded() : from.confirms(to) && to.confirms(from);
    }

    /// Attaches these branches and the changed vertices to the spanning tree, if an edge leads to them. Returns
    /// the vertices that the search has visited.
    private List<Vertex> attach(List<Vertex> branches) {
        Map<Vertex, Vertex> parents = new LinkedHashMap<>();
        for (Collection<Vertex> candidates : List.of(pending, endangered, branches)) {
            for (Vertex vertex : candidates) {
                Vertex parent = vertex.parent == null ? findParent(vertex) : vertex.parent;
                if (parent != null) {
                    parents.put(vertex, parent);
                }
            }
        }
        parents.forEach((vertex, parent) -> vertex.parent = parent);
        return search(List.copyOf(parents.keySet()), Graph::adopt);
    }

    /// Returns false if the child is in the spanning tree already.
    private static boolean adopt(Vertex parent, Vertex child) {
        boolean isNew = child.parent == null;
        child.parent = isNew ? parent : child.parent;
        return isNew;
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

    /// Returns the starts and the vertices that are connected to them, and marks them with the number of this search.
    private List<Vertex> search(List<Vertex> starts, BiPredicate<Vertex, Vertex> mayUse) {
        searches++;
        List<Vertex> found = new ArrayList<>();
        starts.forEach(each -> add(each, found));
        for (int k = 0; k < found.size(); k++) {
            Vertex from = found.get(k);
            if (from == self) {
                for (Vertex to : neighbours) {
                    if (to.foundBy != searches && !to.hasEnded() && mayUse.test(from, to)) {
                        add(to, found);
                    }
                }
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
            hash = hashSum;
        }
        return hash;
    }

    /// Changes with each [#update].
    int version() {
        return version;
    }
}
