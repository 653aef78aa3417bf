package dev.rumor.protocol.presence;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the absent members below the cluster version 0.4, with the only messages that older members understand.
///
/// A node that cannot reach a member announces an [Absence] in the member list, and all nodes believe it. If the
/// member still runs and receives the announcement, it publishes a newer entry.
@NullMarked
final class AnnouncedAbsences implements AbsenceDetection {

    private static final long CHECK_NANOS = Duration.ofSeconds(5).toNanos();

    /// A member without a connection is announced as absent after this time.
    private static final long ABSENT_NANOS = Duration.ofSeconds(15).toNanos();

    /// The host pings an idle peer after 10 seconds, and closes the link after 13 seconds at the earliest.
    private static final long SILENT_NANOS = Duration.ofMillis(12_500).toNanos();

    private final Context context;
    private final Membership membership;
    private final Links links;
    private final Routing routes;

    /// In a tree: the members that could not be visited or have lost their link, and their version at that time.
    private final Map<Origin, Long> failed = new LinkedHashMap<>();

    /// How long each member was unreachable while this node was running.
    private final Map<Origin, Long> unreachableNanos = new LinkedHashMap<>();

    /// When this process has last continued after a pause.
    private long resumedAt = Long.MIN_VALUE;

    private long checkedAt;
    private long nextCheck = Context.NEVER;
    private int membersVersion = -1;

    AnnouncedAbsences(Context context, Membership membership, Links links, Routing routes) {
        this.context = context;
        this.membership = membership;
        this.links = links;
        this.routes = routes;
    }

    @Override
    public void linked(Link link) {
        failed.keySet().removeIf(origin -> origin.name().equals(link.name()));
        membersVersion = -1;
    }

    /// The neighbours of a member in the tree notice its end long before a random visit does.
    @Override
    public void unlinked(Link link) {
        Member member = membership.get(link.origin());
        boolean isUsed = link.route().isAttached();
        if (member != null && routes.isForwarding() && (isUsed || isSilent(link))) {
            visitFailed(member);
        }
        membersVersion = -1;
    }

    @Override
    public void visitFailed(Member member) {
        failed.put(member.origin(), member.version());
    }

    /// A host that loses power closes no connections. When its link ends, it has already been unreachable for
    /// about [#ABSENT_NANOS].
    @Override
    public void disconnected(Link link) {
        Member member = membership.get(link.origin());
        boolean hasTimedOut = isSilent(link) && !wasPaused() && link.receivedAt() >= resumedAt;
        if (member != null && hasTimedOut && links.to(link.name()) == null && !membership.isAnnouncedAbsent(member)) {
            announce(member);
        }
    }

    private boolean isSilent(Link link) {
        return context.now() - link.receivedAt() >= SILENT_NANOS;
    }

    private void announce(Member member) {
        membership.publish(new Absence(member.origin(), member.version()));
    }

    @Override
    public void finish(@Nullable Origin self) {
        if (self != null && nextCheck == Context.NEVER) {
            checkedAt = context.now();
            nextCheck = checkedAt + CHECK_NANOS;
        } else if (context.now() >= nextCheck) {
            check();
        }
        if (membersVersion != membership.version()) {
            Set<Origin> absent = new LinkedHashSet<>(membership.announcedAbsent());
            links.all().forEach(link -> absent.remove(link.origin()));
            membership.verdicts().assume(absent);
            membersVersion = membership.version();
        }
        membership.verdicts().takeChanged(); // announced absences are not saved
    }

    private void check() {
        long elapsed = Math.min(context.now() - checkedAt, 2 * CHECK_NANOS);
        if (wasPaused()) {
            resumedAt = context.now();
            membership.verdicts().wasLate(context.now() - checkedAt - elapsed);
        }
        checkedAt = context.now();
        nextCheck = checkedAt + CHECK_NANOS - Math.floorMod(checkedAt, CHECK_NANOS); // together with other checks
        Map<Origin, Long> before = new LinkedHashMap<>(unreachableNanos);
        unreachableNanos.clear();
        for (Member member : unreachable()) {
            long nanos = before.getOrDefault(member.origin(), 0L) + elapsed;
            if (membership.isAnnouncedAbsent(member)) {
                continue;
            }
            if (nanos >= ABSENT_NANOS - CHECK_NANOS) {
                routes.visit(member); // the network may work again
            }
            if (nanos >= ABSENT_NANOS) {
                announce(member);
            } else {
                unreachableNanos.put(member.origin(), nanos);
            }
        }
    }

    /// A process that was paused does not know whether the others were reachable in the meantime.
    private boolean wasPaused() {
        return context.now() - checkedAt > 2 * CHECK_NANOS;
    }

    @Override
    public List<Member> unreachable() {
        failed.entrySet().removeIf(each -> membership.versionOf(each.getKey()) != each.getValue());
        Set<Origin> tried = new LinkedHashSet<>(failed.keySet());
        tried.addAll(membership.announcedAbsent());
        List<Member> candidates =
                routes.isForwarding() ? tried.stream().map(membership::get).toList() : membership.others();
        return candidates.stream()
                .filter(member -> links.to(member.name()) == null)
                .toList();
    }

    @Override
    public long alarm() {
        return nextCheck;
    }

    @Override
    public boolean isInformed() {
        return true;
    }
}
