package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the parent of this node in the tree, and a backup that replaces the parent at once.
///
/// Both are usually older members that are not missing, see [Ranking]. The oldest reachable member is therefore the
/// root, on each side of a partition.
///
/// A node that has no link to an older member takes a *detour*: it follows [Paths] towards the root. Its parent must
/// then do the same, because it could otherwise be a descendant of this node. Older parents lead to the root or to a
/// detour, and each detour leads to the root, so the tree has no cycle.
@NullMarked
final class Uplinks {

    /// A member does not leave a working parent for a better one within this time.
    private static final long STABLE_NANOS = Duration.ofSeconds(30).toNanos();

    /// A member without a parent waits this long for its candidates. Then it uses the links that it has.
    private static final long LAST_RESORT_NANOS = Duration.ofSeconds(2).toNanos();

    private final Context context;
    private final Settings settings;
    private final Links links;
    private final Membership membership;
    private final Paths paths;
    private final Candidates candidates;
    private final FleetStart start;

    /// The members that have joined before this node, and the inputs from which they were determined.
    private List<Member> older = List.of();

    private UsableParents usable;
    private List<Member> ranked = List.of();
    private List<Origin> missing = List.of();

    /// The links to older members. A detour takes precedence over the first one.
    private @Nullable Link first;

    private @Nullable Link second;
    private @Nullable Link detour;

    /// When [#first] was chosen, or lost.
    private long firstSince;

    private long dialsUntil = Long.MIN_VALUE;

    /// Whether [#first] was chosen only because no better link existed.
    private boolean isMakeshift;

    Uplinks(Context context, Settings settings, Links links, Membership membership, Paths paths) {
        this.context = context;
        this.settings = settings;
        this.links = links;
        this.membership = membership;
        this.paths = paths;
        this.candidates = new Candidates(context, links);
        this.usable = new UsableParents(membership, older);
        this.start = new FleetStart(context, settings, membership, paths);
        this.firstSince = context.now();
    }

    @Nullable
    Link parent() {
        return detour != null ? detour : first;
    }

    @Nullable
    Link backup() {
        return detour != null && first != null && first != detour ? first : second == detour ? null : second;
    }

    boolean isDetour() {
        return detour != null;
    }

    /// Returns the members to which this node needs connections.
    ///
    /// @param hasDetourChild whether a child takes a detour through this node
    List<String> update(boolean hasDetourChild) {
        rank();
        boolean isStable = context.now() >= firstSince + STABLE_NANOS;
        boolean isSearching =
                first == null || second == null || isMakeshift || isStable || paths.isInOtherZone(first.origin());
        boolean isUrgent = parent() == null;
        List<String> wanted = new ArrayList<>(
                isSearching && start.isOver()
                        ? candidates.best(first == null || second == null, isUrgent)
                        : candidates.none());
        choose(wanted, isStable);
        // The root of one side has had no time yet to dial a parent when the partition ends.
        if (first == null && !missing.isEmpty() && !reachesOlderMember()) {
            dialsUntil = context.now() + candidates.timeoutNanos();
        }
        boolean isOrphan = first == null && context.now() >= Math.max(dialsUntil, firstSince + LAST_RESORT_NANOS);
        detour = isOrphan || hasDetourChild ? towardsRoot() : null;
        for (Link link : new Link[] {first, second}) {
            if (link != null && !wanted.contains(link.name())) {
                wanted.add(link.name());
            }
        }
        return wanted;
    }

    private void rank() {
        List<Origin> nowMissing = membership.verdicts().missing();
        if (ranked == membership.ranked() && missing.equals(nowMissing)) {
            return;
        }
        Set<Origin> excluded = new LinkedHashSet<>(nowMissing);
        missing.stream().filter(each -> !excluded.contains(each)).forEach(each -> candidates.forgive(each.name()));
        // When a partition begins, members of the own side are missing for a moment, and can be better parents.
        isMakeshift |=
                first != null && context.now() < firstSince + LAST_RESORT_NANOS && !excluded.containsAll(missing);
        missing = nowMissing;
        if (ranked != membership.ranked()) {
            ranked = membership.ranked();
            int rank = (int) ranked.stream()
                    .takeWhile(member -> !member.name().equals(settings.name()))
                    .count();
            older = ranked.subList(0, rank);
            usable = new UsableParents(membership, older);
            second = isOlder(second) ? second : null;
            setFirst(isOlder(first) ? first : null);
        }
        second = second != null && excluded.contains(second.origin()) ? null : second;
        Member self = membership.get(settings.name());
        candidates.prefer(
                self == null
                        ? List.of()
                        : Ranking.candidates(
                                self, usable.without(excluded), settings.tree().fanout(), membership.hasZones()));
    }

    private boolean isOlder(@Nullable Link link) {
        return link != null && older.stream().anyMatch(member -> member.name().equals(link.name()));
    }

    /// @param wanted the best candidates
    private void choose(List<String> wanted, boolean isStable) {
        List<Link> connected =
                wanted.stream().map(this::linkTo).filter(Objects::nonNull).toList();
        Link best = wanted.isEmpty() ? null : linkTo(wanted.getFirst());
        Link next = first == null ? second : first;
        if (best != null && (next == null || first != null && isStable || isMakeshift || savesCrossing(best, next))) {
            next = best;
            isMakeshift = false;
        } else if (next == null) {
            boolean isLastResort = context.now() >= firstSince + LAST_RESORT_NANOS;
            next = !connected.isEmpty() ? connected.getFirst() : isLastResort ? linkToOlderMember() : null;
            isMakeshift = next != null;
        }
        setFirst(next);
        Link kept = second == first ? null : second;
        second = connected.stream().filter(link -> link != first).findFirst().orElse(kept);
    }

    /// A member behind NAT can visit this node at any time. It becomes a parent only if there is no other one.
    private @Nullable Link linkTo(String candidate) {
        Link link = links.to(candidate);
        boolean isVisit =
                link != null && !link.isDialler() && context.now() < link.connectedAt() + 2 * Dials.VISIT_NANOS;
        return isVisit && first != null && link != first && link != second && !isMakeshift ? null : link;
    }

    private boolean savesCrossing(Link best, Link current) {
        return paths.isInOtherZone(current.origin()) && !paths.isInOtherZone(best.origin());
    }

    private void setFirst(@Nullable Link link) {
        if (link != first) {
            first = link;
            firstSince = context.now();
            if (link != null) {
                link.route().forgetLateRecords();
            }
        }
    }

    /// In an incomplete network, the failure detector can have links where no candidate is reachable.
    private @Nullable Link linkToOlderMember() {
        return older.stream()
                .filter(member -> links.to(member.name()) != null && !candidates.hasFailed(member.name()))
                .filter(member -> !missing.contains(member.origin()))
                .map(member -> paths.direct(member.origin()))
                .filter(Objects::nonNull)
                .min(Comparator.comparing(link -> paths.isInOtherZone(link.origin())))
                .orElse(null);
    }

    private @Nullable Link towardsRoot() {
        return older.stream()
                .map(Member::origin)
                .filter(paths::isReached)
                .findFirst()
                .map(paths::upstream)
                .orElse(null);
    }

    boolean reachesOlderMember() {
        return older.stream().anyMatch(member -> paths.isReached(member.origin()));
    }

    // --- events

    void unlinked(Link link) {
        if (link == first || link == second) {
            candidates.lost(link.name());
            second = link == second ? null : second;
            setFirst(link == first ? null : first);
        }
    }

    /// The peer has delivered records on request, because the parent has not.
    void arrivedLate(Link link) {
        Link slow = first;
        if (link == second && slow != null && detour == null && slow.route().countLateRecords()) {
            if (savesCrossing(slow, link)) {
                candidates.timedOut(slow.name()); // it would otherwise become the parent again at once
            }
            setFirst(link);
            second = slow;
        }
    }

    /// Replaces a parent that does not react any more.
    void expire(long lateNanos) {
        candidates.expire(lateNanos);
        Link parent = first;
        if (parent != null && (missing.contains(parent.origin()) || !paths.works(parent))) {
            parent.answerExpected(context.now());
        }
        if (parent == null || parent.unansweredSince() == Context.NEVER || lateNanos > 0) {
            return;
        }
        if (context.now() >= parent.unansweredSince() + candidates.timeoutNanos()) {
            candidates.timedOut(parent.name());
            setFirst(null);
        } else {
            context.send(parent, new Message.Ping(0));
        }
    }
}
