package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.TreeLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;

/// The topology of a large cluster. Each record travels along all links of one tree, so that each member
/// receives one copy. Receipts travel to the root, which announces which records are committed.
///
/// Each member chooses its parent from the member list, without negotiation. The members are ranked by the time
/// when they joined. The parent has a rank between 1/(2k) and 1/k of the own rank, where k is the fanout, so the
/// tree has about log(n)/log(k) levels. Among these candidates, the hash of both names decides. A new member
/// therefore moves almost no links.
///
/// A second link, to the next candidate, carries only version vectors. If records appear in these vectors but do
/// not arrive from the parent, the member requests them on the second link, and soon exchanges the two links. If
/// the parent fails, the second link replaces it immediately.
final class Tree implements Routing {

    /// How long a connection to a candidate can take.
    private static final long CONNECT_NANOS = Duration.ofSeconds(1).toNanos();

    /// A member does not leave a working parent for a better one within this time. Failed candidates are tried
    /// again after the same time.
    private static final long STABLE_NANOS = Duration.ofSeconds(30).toNanos();

    /// A member that lacks one of its two links tries failed candidates again after this time.
    private static final long RETRY_NANOS = Duration.ofSeconds(2).toNanos();

    /// A parent that does not react for this time is replaced.
    private static final long SILENT_NANOS = Duration.ofSeconds(1).toNanos();

    /// A member without a parent waits this long for its candidates. Then any link to an older member will do.
    private static final long LAST_RESORT_NANOS = Duration.ofSeconds(5).toNanos();

    /// The number of members with the lowest ranks that can be the parent if no candidate is reachable.
    private static final int MAX_SUBSTITUTES = 8;

    /// How often vectors are sent on the second link while records change.
    private static final long VECTOR_NANOS = Duration.ofMillis(200).toNanos();

    /// How long a connection remains open for the comparison with a random member.
    private static final long VISIT_NANOS = Duration.ofSeconds(5).toNanos();

    /// After so many late records, the second link replaces the parent.
    private static final int MAX_LATE = 3;

    private final Context context;
    private final Settings settings;
    private final RandomGenerator random;
    private final Links links;
    private final Membership membership;
    private final Listener listener;

    /// All members in the order in which they have joined.
    private List<Member> ranked = List.of();

    /// The members that can be parents of this node, the best ones first.
    private List<String> preferences = List.of();

    private Link parent;
    private Link backup;

    /// The links on which this node forwards records away from the root.
    private List<Link> children = List.of();

    /// Whether this node replaces the parent of a member if it fails.
    private boolean hasBackupChildren;

    /// When the parent was chosen, or lost.
    private long parentSince;

    private int late;

    /// The candidates to which the host connects, and until when this can take.
    private final Map<String, Long> candidates = new LinkedHashMap<>();

    /// The candidates that could not be reached, and when to try them again.
    private final Map<String, Long> failed = new LinkedHashMap<>();

    /// The members that were chosen for a comparison, and when it ends.
    private final Map<String, Long> visits = new LinkedHashMap<>();

    /// See [#stayConnected].
    private List<String> kept = List.of();

    /// The addresses at which the host looks for each of these members.
    private final Map<String, List<String>> keptAddresses = new LinkedHashMap<>();

    private long nextCheck = Context.NEVER;

    Tree(
            Context context,
            Settings settings,
            RandomGenerator random,
            Links links,
            Membership membership,
            Listener listener) {
        this.listener = listener;
        this.context = context;
        this.settings = settings;
        this.random = random;
        this.links = links;
        this.membership = membership;
    }

    // --- the parent

    void start() {
        nextCheck = context.now();
        parentSince = context.now();
        for (Link link : links.all()) {
            use(link, TreeLink.NONE);
            if (link.isDialler) {
                visits.put(link.name(), context.now() + STABLE_NANOS); // closes the link, unless it finds a use
            }
        }
        updateChildren();
        membersChanged();
    }

    /// The cluster has become small, and its members connect to all others.
    ///
    /// The links keep their uses. A peer can miss the short time in which the cluster is small, and then does not
    /// attach again.
    void stop() {
        nextCheck = Context.NEVER;
        candidates.keySet().forEach(name -> context.add(new Effect.Disconnect(name)));
        visits.keySet().forEach(name -> context.add(new Effect.Disconnect(name)));
        keptAddresses.keySet().forEach(name -> context.add(new Effect.Disconnect(name)));
        kept = List.of();
        keptAddresses.clear();
        candidates.clear();
        visits.clear();

        parent = null;
        backup = null;
        children = List.of();
    }

    @Override
    public void membersChanged() {
        if (ranked != membership.ranked()) {
            ranked = membership.ranked();
            int rank = rank(settings.name());
            preferences = findPreferences(rank);
            // The parent must have a lower rank than this node. Otherwise, the tree could contain a cycle.
            boolean isParentLower = parent != null && rank(parent.name()) < rank;
            boolean isBackupLower = backup != null && rank(backup.name()) < rank;
            assign(isParentLower ? parent : null, isBackupLower ? backup : null);
        }
        connectToKept();
        update();
    }

    /// The index of this member in the order in which the members have joined, or their number if it is unknown.
    private int rank(String name) {
        int rank = 0;
        while (rank < ranked.size() && !ranked.get(rank).name().equals(name)) {
            rank++;
        }
        return rank;
    }

    private List<String> findPreferences(int rank) {
        int fanout = settings.tree().fanout();
        int highest = rank / fanout;
        int lowest = Math.min(highest, (rank + 2 * fanout - 1) / (2 * fanout));
        List<Member> best = new ArrayList<>(ranked.subList(lowest, Math.min(rank, highest + 1)));
        best.sort(Comparator.comparingLong(member -> jointHash(member.name())));
        for (int k = 0; k < rank && best.size() <= highest - lowest + MAX_SUBSTITUTES; k++) {
            if (k < lowest || k > highest) {
                best.add(ranked.get(k));
            }
        }
        return best.stream().map(Member::name).toList();
    }

    private long jointHash(String name) {
        return Hash.combine(Hash.of(name), Hash.of(settings.name()));
    }

    /// Connects to the two best candidates, and chooses the parent among the connected ones.
    private void update() {
        failed.values().removeIf(until -> context.now() >= until);
        if (parent == null || backup == null) {
            failed.replaceAll((name, until) -> Math.min(until, context.now() + RETRY_NANOS));
        }
        if (parent == null && failed.keySet().containsAll(preferences)) {
            failed.clear();
        }
        List<String> wanted = preferences.stream()
                .filter(name -> !failed.containsKey(name))
                .limit(2)
                .toList();
        for (String name : wanted) {
            if (!candidates.containsKey(name)) {
                candidates.put(name, context.now() + CONNECT_NANOS);
                connect(name);
            }
        }
        chooseParent(wanted.stream().map(links::to).filter(Objects::nonNull).toList());
        for (String name : List.copyOf(candidates.keySet())) {
            if (!wanted.contains(name) && !isUplink(name)) {
                candidates.remove(name);
                disconnect(name);
            }
        }
    }

    private void disconnect(String name) {
        if (!candidates.containsKey(name) && !kept.contains(name)) {
            context.add(new Effect.Disconnect(name));
        }
    }

    private void connect(String name) {
        Member member = membership.get(name);
        if (member != null && links.to(name) == null) {
            context.add(new Effect.Connect(name, member.addresses()));
        }
    }

    private boolean isUplink(String name) {
        return parent != null && parent.name().equals(name)
                || backup != null && backup.name().equals(name);
    }

    /// @param connected the links to the best candidates
    private void chooseParent(List<Link> connected) {
        Link current = parent == null ? backup : parent;
        if (current == null && context.now() >= parentSince + LAST_RESORT_NANOS) {
            current = linkToOlderMember();
        }
        boolean isStable = parent != null && context.now() >= parentSince + STABLE_NANOS;
        boolean isChosen = !connected.isEmpty() && (current == null || isStable);
        Link newParent = isChosen ? connected.getFirst() : current;
        Link oldBackup = backup == newParent ? null : backup;
        assign(
                newParent,
                connected.stream().filter(link -> link != newParent).findFirst().orElse(oldBackup));
    }

    /// In an incomplete network, the failure detector can have links where no candidate is reachable.
    private Link linkToOlderMember() {
        return ranked.stream()
                .limit(rank(settings.name()))
                .filter(member -> !membership.isAbsent(member) && !failed.containsKey(member.name()))
                .map(member -> links.to(member.name()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private void assign(Link newParent, Link newBackup) {
        Link oldParent = parent;
        Link oldBackup = backup;
        parent = newParent;
        backup = newBackup;
        if (parent != oldParent) {
            parentSince = context.now();
            late = 0;
            listener.rerouted();
        }
        for (Link link : new Link[] {oldParent, oldBackup}) {
            if (link != null && link != parent && link != backup && links.get(link.id) == link) {
                use(link, TreeLink.NONE);
            }
        }
        if (parent != null) {
            use(parent, TreeLink.CHILD);
        }
        if (backup != null) {
            use(backup, TreeLink.BACKUP);
        }
    }

    private void use(Link link, TreeLink use) {
        if (link.up != use) {
            link.up = use;
            context.send(link, new Message.Attach(use));
            changed(link, use);
        }
    }

    /// Both ends send their vectors when they start to send each other records.
    private void changed(Link link, TreeLink use) {
        link.isPositionKnown = false;
        link.cursors.clear();
        if (use != TreeLink.NONE) {
            listener.vectorDue(link);
        }
    }

    @Override
    public void attached(Link link, TreeLink use) {
        if (link.down != use) {
            link.down = use;
            updateChildren();
            changed(link, use);
        }
    }

    private void updateChildren() {
        children =
                links.all().stream().filter(link -> link.down == TreeLink.CHILD).toList();
        hasBackupChildren = links.all().stream().anyMatch(link -> link.down == TreeLink.BACKUP);
    }

    @Override
    public void linked(Link link) {
        if (visits.containsKey(link.name())) {
            listener.comparisonDue(link);
        }
        update();
    }

    @Override
    public void unlinked(Link link) {
        updateChildren();
        if (link == parent) {
            failed.put(link.name(), context.now() + CONNECT_NANOS);
            parent = null;
            parentSince = context.now();
            update();
            listener.rerouted();
        } else if (link == backup) {
            failed.put(link.name(), context.now() + CONNECT_NANOS);
            backup = null;
            update();
        }
    }

    @Override
    public void recordsArrived(Link link, boolean isRequested) {
        if (isRequested && link == backup && ++late >= MAX_LATE) {
            assign(backup, parent);
        }
    }

    // --- routes

    @Override
    public boolean sends(Link link, Origin origin, boolean isForwarded) {
        return isForwarded && isTreeLink(link);
    }

    /// Whether one end of the link is the parent of the other.
    private static boolean isTreeLink(Link link) {
        return link.up == TreeLink.CHILD || link.down == TreeLink.CHILD;
    }

    @Override
    public boolean isForwarding() {
        return true;
    }

    @Override
    public boolean isForwardedBy(Link link, Origin origin) {
        return true;
    }

    @Override
    public long collectNanos(Origin origin) {
        return 0;
    }

    @Override
    public boolean receives(Origin origin) {
        return parent != null;
    }

    @Override
    public List<Link> vectorLinks() {
        return links.all().stream()
                .filter(link -> link.up == TreeLink.BACKUP || link.down == TreeLink.BACKUP)
                .toList();
    }

    /// Members that are closer to the root need only records that this node or its children have written.
    @Override
    public boolean announces(OriginLog log) {
        return hasBackupChildren || backup != null && isFromBelow(log);
    }

    private boolean isFromBelow(OriginLog log) {
        return log.origin.name().equals(settings.name())
                || log.linkToOrigin != null && children.contains(log.linkToOrigin);
    }

    @Override
    public List<Link> memberLinks() {
        return links.all().stream().filter(Tree::isTreeLink).toList();
    }

    @Override
    public List<Link> commitLinks() {
        return children;
    }

    @Override
    public Link receiptLink(Origin origin) {
        return parent;
    }

    @Override
    public boolean collects(Origin origin) {
        return parent == null;
    }

    @Override
    public boolean trustsForwardedReceipts() {
        return true;
    }

    @Override
    public boolean isSecondRoot() {
        return parent == null
                && context.now() >= parentSince + STABLE_NANOS
                && ranked.stream()
                        .takeWhile(member -> !member.name().equals(settings.name()))
                        .anyMatch(member -> !membership.isAbsent(member));
    }

    // --- comparisons with random members

    /// A connection costs much more than a comparison. The existing links lead to all reachable members, so only
    /// the others get a visit.
    @Override
    public void compareWithRandomMembers(int count) {
        List<Link> peers = new ArrayList<>(links.all());
        for (int k = 0; k < count && ranked.size() > 1; k++) {
            Member member = ranked.get(random.nextInt(ranked.size()));
            Link link = links.to(member.name());
            if (link != null) {
                listener.comparisonDue(link);
            } else if (!listener.isReached(member) && (kept.isEmpty() || !isVisitPending())) {
                visit(member);
            } else if (!peers.isEmpty()) {
                listener.comparisonDue(peers.remove(random.nextInt(peers.size())));
            }
        }
    }

    /// The failure detector also dials, so one visit at a time is enough. More would overload the smaller side of a
    /// partition when it heals.
    private boolean isVisitPending() {
        return visits.keySet().stream().anyMatch(name -> links.to(name) == null);
    }

    @Override
    public void stayConnected(List<String> names) {
        List<String> before = kept;
        kept = names;
        keptAddresses.keySet().retainAll(kept);
        for (String name : before) {
            if (!kept.contains(name) && links.to(name) == null) {
                disconnect(name);
            } else if (!kept.contains(name)) {
                visits.put(name, context.now() + VISIT_NANOS);
            }
        }
        connectToKept();
    }

    private void connectToKept() {
        for (String name : kept) {
            Member member = membership.get(name);
            if (member != null && !member.addresses().equals(keptAddresses.put(name, member.addresses()))) {
                context.add(new Effect.Connect(name, member.addresses()));
            }
        }
    }

    @Override
    public void visit(Member member) {
        String name = member.name();
        if (links.to(name) == null && !name.equals(settings.name()) && !visits.containsKey(name)) {
            visits.put(name, context.now() + VISIT_NANOS);
            connect(name);
        }
    }

    /// Checks whether the parent still reacts, and otherwise uses another one.
    private void checkParent() {
        if (parent == null || parent.unansweredSince == Context.NEVER) {
            return;
        }
        if (context.now() >= parent.unansweredSince + SILENT_NANOS) {
            failed.put(parent.name(), context.now() + STABLE_NANOS);
            assign(backup, null);
        } else {
            context.send(parent, new Message.Ping(0));
        }
    }

    private void endVisits() {
        for (Map.Entry<String, Long> visit : List.copyOf(visits.entrySet())) {
            if (context.now() < visit.getValue()) {
                continue;
            }
            String name = visit.getKey();
            visits.remove(name);
            Member member = membership.get(name);
            Link link = links.to(name);
            if (link == null && member != null) {
                listener.visitFailed(member);
            }
            disconnect(name);
            if (link != null && link.isDialler && isUnused(link) && !kept.contains(name)) {
                links.close(link, "the comparison is complete");
            }
        }
    }

    private static boolean isUnused(Link link) {
        return link.up == TreeLink.NONE && link.down == TreeLink.NONE;
    }

    // --- time

    @Override
    public void expired() {
        if (context.now() < nextCheck) {
            return;
        }
        // A late node has slow handshakes. Further dials would make them slower.
        long lateNanos = context.now() - nextCheck;
        if (lateNanos > VECTOR_NANOS) {
            candidates.replaceAll((name, until) -> until + lateNanos);
        }
        nextCheck = context.now() + VECTOR_NANOS;
        endVisits();
        checkParent();
        for (Map.Entry<String, Long> candidate : List.copyOf(candidates.entrySet())) {
            if (context.now() >= candidate.getValue() && links.to(candidate.getKey()) == null) {
                candidates.remove(candidate.getKey());
                failed.put(candidate.getKey(), context.now() + STABLE_NANOS);
                disconnect(candidate.getKey());
            }
        }
        update();
    }

    @Override
    public long alarm() {
        return nextCheck;
    }
}
