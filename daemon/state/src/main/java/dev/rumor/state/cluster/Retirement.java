package dev.rumor.state.cluster;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.map.RetiredList;
import dev.rumor.state.map.RetiredList.Chain;
import dev.rumor.state.map.RetiredOrigins;
import dev.rumor.state.map.StateMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Adds removed origins to the [RetiredOrigins], and deletes old lists. The oldest reachable member does this.
///
/// Cursors use a list only after all active members have stored it. Otherwise, the loss of one disk could make a
/// cursor useless. The map contains the state of both steps, so any member can continue them.
@NullMarked
public final class Retirement {

    /// Fewer removed origins remain in cursors.
    static final int ORIGINS_PER_LIST = 8;

    private static final int MAX_LISTS_AT_ONCE = 256;

    /// Each deletion of lists resets the watchers that are disconnected, so it includes this many.
    static final int LISTS_PER_DELETION = 16;

    private Retirement() {}

    /// Returns the next writes of this node, which must have a complete map. Each needs a record of its own.
    ///
    /// @param expired see [Members#expired]
    public static List<Draft> nextWrites(StateMap map, Status status, Set<Origin> expired) {
        if (!isResponsible(status)) {
            return List.of();
        }
        Map<Origin, LogStatus> logs = new LinkedHashMap<>();
        status.logs().forEach(log -> logs.put(log.origin(), log));
        Map<Long, RetiredList> successors = new LinkedHashMap<>();
        for (KeyEntry entry : map.entries().list(RetiredList.PREFIX)) {
            RetiredList list = RetiredList.decode(entry);
            if (list != null) {
                successors.putIfAbsent(list.previous(), list);
            }
        }
        RetiredOrigins retired = map.retiredOrigins();
        if (!successors.containsKey(retired.lastId())) {
            List<Draft> drafts = newLists(map, retired, logs, expired);
            drafts.addAll(matchKeysToLists(map, retired.lists()));
            int obsolete = countObsolete(retired.lists(), logs, expired);
            if (obsolete > 0) {
                drafts.add(new Chain(retired.lastId(), retired.lists().size() - obsolete).toDraft());
            }
            return drafts;
        }
        int length = retired.lists().size();
        RetiredList last = null;
        RetiredList next = successors.remove(retired.lastId());
        while (next != null && isCommitted(map.find(RetiredList.key(next.id())).id(), logs)) {
            last = next;
            length++;
            next = successors.remove(last.id());
        }
        return last == null ? List.of() : List.of(new Chain(last.id(), length).toDraft());
    }

    /// How many of the oldest lists to delete. Readers need a list while its origins have records. Another origin
    /// that has not expired gets a new list, so that it does not keep all later ones.
    private static int countObsolete(List<RetiredList> lists, Map<Origin, LogStatus> logs, Set<Origin> expired) {
        int expiredCount = 0;
        for (int count = 1; count < lists.size(); count++) {
            int before = expiredCount;
            for (StateRecordId end : lists.get(count - 1).ends()) {
                LogStatus log = logs.get(end.origin());
                if (log != null && log.begin().number() < log.stored().number()) {
                    return 0;
                }
                expiredCount += expired.contains(end.origin()) ? 1 : 0;
            }
            boolean isMostlyExpired = expiredCount > before && 2 * expiredCount > count * ORIGINS_PER_LIST;
            if (isMostlyExpired && count >= LISTS_PER_DELETION) {
                return count;
            }
        }
        return 0;
    }

    /// Deletes the lists that are older than all current ones. Restores a current one that another member has
    /// deleted during a partition.
    private static List<Draft> matchKeysToLists(StateMap map, List<RetiredList> lists) {
        List<Draft> drafts = new ArrayList<>();
        Set<String> current = new TreeSet<>(List.of(RetiredList.LAST_KEY));
        long oldest = lists.isEmpty() ? 0 : Long.MAX_VALUE;
        for (RetiredList list : lists) {
            KeyEntry entry = map.entries().getVisible(RetiredList.key(list.id()));
            if (entry == null) {
                drafts.add(list.toDraft());
            } else {
                current.add(entry.key());
                oldest = Math.min(oldest, entry.timestamp());
            }
        }
        for (KeyEntry entry : map.entries().list(RetiredList.PREFIX)) {
            if (entry.isVisible() && entry.timestamp() < oldest && !current.contains(entry.key())) {
                drafts.add(Draft.delete(entry.key()));
            }
        }
        return drafts.subList(0, Math.min(drafts.size(), MAX_LISTS_AT_ONCE));
    }

    /// Cursors name the origins of deleted lists until the map forgets them, so it should not wait.
    public static boolean changesChain(StateEvent event) {
        return event instanceof StateEvent.Changed changed
                && changed.after().key().equals(RetiredList.LAST_KEY);
    }

    private static boolean isResponsible(Status status) {
        return status.members().stream()
                .filter(each -> each.reachability() != Status.Reachability.ABSENT)
                .map(MemberStatus::member)
                .filter(Member::isActive)
                .min(Comparator.comparingLong(Member::joinedMillis).thenComparing(Member::origin))
                .filter(oldest -> oldest.origin().equals(status.origin()))
                .isPresent();
    }

    /// A node lacks the log of a removed origin if all members had deleted it before the node joined.
    private static boolean isCommitted(StateRecordId id, Map<Origin, LogStatus> logs) {
        LogStatus log = logs.get(id.origin());
        return log == null || log.committed() >= id.number();
    }

    /// Record numbers start at the wall clock, so the lists have about the order in which readers pass the origins.
    private static List<Draft> newLists(
            StateMap map, RetiredOrigins retired, Map<Origin, LogStatus> logs, Set<Origin> expired) {
        Map<Origin, Long> listed = retired.ends();
        List<StateRecordId> ends = map.lifetimes().completeOrigins().stream()
                .filter(origin -> !expired.contains(origin))
                .map(origin -> new StateRecordId(origin, map.applied(origin)))
                .filter(end -> end.number() > listed.getOrDefault(end.origin(), 0L) && isLast(end, logs))
                .sorted(Comparator.comparingLong(StateRecordId::number))
                .toList();
        List<Draft> drafts = new ArrayList<>();
        long previous = retired.lastId();
        for (int k = 0; k < Math.min(MAX_LISTS_AT_ONCE, ends.size() / ORIGINS_PER_LIST); k++) {
            RetiredList list = RetiredList.of(previous, ends.subList(k * ORIGINS_PER_LIST, (k + 1) * ORIGINS_PER_LIST));
            drafts.add(list.toDraft());
            previous = list.id();
        }
        return drafts;
    }

    private static boolean isLast(StateRecordId id, Map<Origin, LogStatus> logs) {
        LogStatus log = logs.get(id.origin());
        return log == null || log.stored().number() <= id.number();
    }
}
