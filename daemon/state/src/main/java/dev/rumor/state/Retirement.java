package dev.rumor.state;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.LogStatus;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Adds removed origins to the [RetiredOrigins]. The oldest reachable member does this.
///
/// Cursors use a list only after all active members have stored it. Otherwise, the loss of one disk could make a
/// cursor useless. The map contains the state of both steps, so any member can continue them.
@NullMarked
final class Retirement {

    /// Fewer removed origins remain in cursors.
    static final int ORIGINS_PER_LIST = 8;

    private static final int MAX_LISTS_AT_ONCE = 256;

    private Retirement() {}

    /// Returns the next writes of this node, which must have a complete map. Each needs a record of its own.
    static List<Draft> nextWrites(StateMap map, Status status) {
        if (status.clusterVersion().compareTo(Format.TAGGED.clusterVersion) < 0 || !isResponsible(status)) {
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
            return newLists(map, retired, logs);
        }
        RetiredList last = null;
        RetiredList next = successors.remove(retired.lastId());
        while (next != null
                && isCommitted(map.find(RetiredList.key(next.id())).version().id(), logs)) {
            last = next;
            next = successors.remove(last.id());
        }
        return last == null ? List.of() : List.of(last.toLastDraft());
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
    private static List<Draft> newLists(StateMap map, RetiredOrigins retired, Map<Origin, LogStatus> logs) {
        Map<Origin, Long> listed = retired.ends();
        List<StateRecordId> ends = map.completeOrigins().stream()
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
