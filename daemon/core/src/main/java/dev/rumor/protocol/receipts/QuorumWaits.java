package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.origins.OriginLog;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The clients that wait until a quorum has stored their records.
@NullMarked
final class QuorumWaits {

    /// A client waits until the quorum has stored all records of the log up to this number.
    ///
    /// @param known the member list at the time of the request, with the origins if it waits for all. Those that
    ///     join later do not count, because some member of a large cluster may always be joining
    record Wait(long request, OriginLog log, long number, Quorum quorum, Members known) {}

    /// The member list at one time.
    private record Members(Set<Origin> origins, int activeHash, int activeVersion, int repeatedOrigins) {}

    private final Context context;
    private final Membership membership;
    private final ReceiptTable table;
    private final Predicate<Member> isAwaited;

    private final Map<Long, Wait> waits = new LinkedHashMap<>();

    /// The members at this version of the list. The waits share the set, so it is replaced and not changed.
    private Set<Origin> members = Collections.emptySet();

    private int listVersion = -1;

    /// The last request that [#nextCounts] has returned.
    private long lastPolled;

    private long added;

    QuorumWaits(Context context, Membership membership, ReceiptTable table, Predicate<Member> isAwaited) {
        this.table = table;
        this.isAwaited = isAwaited;
        this.context = context;
        this.membership = membership;
    }

    /// Confirms the request when the quorum has stored the records up to this number.
    ///
    /// @return false if the request is confirmed already
    boolean add(long request, OriginLog log, long number, Quorum quorum) {
        if (quorum.equals(Quorum.ONE)) {
            context.add(new Effect.Confirm(request));
            return false;
        }
        Members known = new Members(
                quorum.kind() == Quorum.Kind.ALL ? currentMembers() : Collections.emptySet(),
                membership.activeHash(),
                membership.activeVersion(),
                repeatedOrigins());
        waits.put(request, new Wait(request, log, number, quorum, known));
        added++;
        log.demand().waitStarted();
        log.demand().becameUrgent(number, context.now());
        return true;
    }

    private Set<Origin> currentMembers() {
        if (listVersion != membership.listVersion()) {
            listVersion = membership.listVersion();
            members = new TreeSet<>();
            membership.all().forEach(member -> members.add(member.origin()));
        }
        return members;
    }

    /// The last records of a log have moved to another one, with the clients that wait for them.
    void moved(OriginLog from, OriginLog to) {
        waits.replaceAll((request, wait) -> {
            if (wait.log != from || wait.number <= to.begin().number()) {
                return wait;
            }
            from.demand().waitEnded();
            to.demand().waitStarted();
            return new Wait(request, to, wait.number, wait.quorum, wait.known);
        });
    }

    void cancel(long request) {
        Wait wait = waits.remove(request);
        if (wait != null) {
            wait.log.demand().waitEnded();
        }
    }

    /// The logs for whose records clients wait.
    List<OriginLog> logs() {
        return waits.isEmpty()
                ? List.of()
                : waits.values().stream().map(Wait::log).distinct().toList();
    }

    /// The number of requests that wait for their confirmation.
    int size() {
        return waits.size();
    }

    /// The number of waits since the start.
    long added() {
        return added;
    }

    /// Some waits for a number of members. Successive calls return all of them in turn.
    List<Wait> nextCounts(int limit) {
        List<Wait> next = waits.values().stream()
                .filter(wait -> wait.quorum.kind() == Quorum.Kind.COUNT)
                .sorted(Comparator.<Wait, Boolean>comparing(wait -> wait.request <= lastPolled)
                        .thenComparing(Wait::request))
                .limit(limit)
                .toList();
        lastPolled = next.isEmpty() ? lastPolled : next.getLast().request;
        return next;
    }

    /// The collector has answered that this number of members has stored the record of the wait.
    void counted(Wait wait, int members) {
        if (members >= wait.quorum.count() && isProvable(wait) && waits.remove(wait.request, wait)) {
            wait.log.demand().waitEnded();
            context.add(new Effect.Confirm(wait.request));
        }
    }

    /// This node forgets the gaps of other members when it trims its log.
    private static boolean isProvable(Wait wait) {
        return wait.number > Math.max(wait.log.lastBeforeGap(), wait.log.begin().number());
    }

    /// @param stored null if another node collects the receipts
    void confirm(OriginLog log, @Nullable StoredCounts stored) {
        if (!log.demand().hasWaits()) {
            return;
        }
        waits.values().removeIf(wait -> {
            boolean isConfirmed = wait.log == log
                    && isProvable(wait)
                    && isReached(wait, stored)
                    && isReachedWithoutGaps(wait, stored != null)
                    && isReachedByJoining(wait);
            if (isConfirmed) {
                log.demand().waitEnded();
                context.add(new Effect.Confirm(wait.request));
            }
            return isConfirmed;
        });
    }

    /// @param isCollector only the collector of the receipts learns which members have a gap
    private boolean isReachedWithoutGaps(Wait wait, boolean isCollector) {
        OriginLog log = wait.log;
        if (wait.number > log.memberGaps().skippedByAny()) {
            return true;
        }
        Stream<Member> origins = membership.all().stream()
                .filter(member -> member.isActive() && table.hasStored(member, log, wait.number));
        long holders = wait.quorum.equals(Quorum.ALL)
                ? origins.count()
                : origins.map(Member::name).distinct().count();
        return isCollector && holders >= wait.quorum.size(membership.activeMembers());
    }

    /// In a tree, the origin has no receipts. It waits until these members are active and a commit includes them.
    /// An active member is joining again if it has lost its newest entry in a crash.
    private boolean isReachedByJoining(Wait wait) {
        return wait.known.origins.isEmpty()
                || membership.activeMembers() >= membership.all().size()
                || membership.all().stream()
                        .filter(member -> !member.isActive() && wait.known.origins.contains(member.origin()))
                        .allMatch(member -> !isAwaited.test(member) || table.hasStored(member, wait.log, wait.number));
    }

    /// A wait for all needs each origin, and the other waits count hosts. While a host is listed twice, a majority can
    /// therefore need one more host.
    private boolean isReached(Wait wait, @Nullable StoredCounts stored) {
        int size = wait.quorum.size(membership.activeMembers());
        if (stored != null) {
            return (wait.quorum.equals(Quorum.ALL) ? stored.storedBy(size) : stored.storedByHosts(size)) >= wait.number;
        }
        if (membership.activeMembers() == 0) {
            return false; // this node does not know the size of the quorum yet
        }
        OriginLog log = wait.log;
        boolean isCommitted = size <= log.commits().members() && log.commits().upTo() >= wait.number;
        boolean hasEnoughHosts = isCommitted && size <= committedHosts(log, wait.known);
        boolean isMajority =
                size <= log.commits().majorityMembers() && log.commits().majority() >= wait.number;
        return wait.quorum.equals(Quorum.ALL)
                ? isCommitted && includesKnownMembers(log.commits().activeHash(), wait.known)
                : hasEnoughHosts || isMajority;
    }

    /// A complete commit counts origins, so only its member list shows how many hosts they are. Returns 0 if this node
    /// knows that list neither from the request nor from now.
    private int committedHosts(OriginLog log, Members known) {
        if (log.commits().activeHash() == membership.activeHash()) {
            return log.commits().members() - repeatedOrigins();
        }
        return log.commits().activeHash() == known.activeHash ? log.commits().members() - known.repeatedOrigins : 0;
    }

    /// The number of active origins minus the number of their hosts.
    private int repeatedOrigins() {
        int origins = 0;
        for (List<Member> ofHost : membership.repeatedHosts()) {
            origins += ofHost.size() - 1;
        }
        return origins;
    }

    /// A commit can count enough members, but other ones than those for which the client waits. A member that has
    /// become active since the request already answers reads.
    private boolean includesKnownMembers(int committedHash, Members known) {
        return committedHash == membership.activeHash()
                || committedHash == known.activeHash
                        && membership.all().stream()
                                .filter(Member::isActive)
                                .allMatch(each -> membership.activeSince(each.origin()) <= known.activeVersion);
    }
}
