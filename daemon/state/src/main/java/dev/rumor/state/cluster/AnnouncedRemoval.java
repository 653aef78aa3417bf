package dev.rumor.state.cluster;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.OwnRecords;
import dev.rumor.state.apply.Phase;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.StateMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The removal of tombstones before the cluster version 0.5. Older members keep nothing of a removed tombstone, so it
/// must remain until each member has announced a later timestamp, and can send no older write any more.
@NullMarked
public record AnnouncedRemoval(
        ReplicaContext context,
        TombstoneRetention retention,
        MemoryShortage shortage,
        LogFollower follower,
        OwnRecords records)
        implements TombstoneRemoval {

    /// About this many members announce their timestamps in one update, see [#mayAnnounce].
    private static final int ANNOUNCERS = 100;

    /// The entry with which a reachable member ends its disk fault arrives within this time.
    private static final long DELIVERY_MILLIS = 10_000;

    public static boolean isUsedAt(Status status) {
        return status.clusterVersion().isBefore(ClusterVersion.V0_5);
    }

    @Override
    public void update(Status status, Origin own, long update) {
        if (!keepsAll(status)) {
            if (mayAnnounce(status, own, update)) {
                records.announce(own);
            }
            removeOthers(status);
        }
    }

    @Override
    public void makeRoom(Origin own) {
        if (shortage.isHeldElsewhere()) {
            records.announceAlways();
        } else if (context.may(Phase.Action.WRITE)) {
            records.announce(own);
        }
        if (!context.phase().isUnloaded()) {
            context.map().removeTombstones();
        }
    }

    /// A node that is alone may not have reached its cluster yet. It needs its tombstones to detect conflicts
    /// with the writes of that cluster, so it keeps them while they need little room.
    private boolean keepsAll(Status status) {
        return status.members().size() < 2 && retention.usesLessThan(10);
    }

    /// After a deletion, every member writes a record that announces its timestamp. The members of a large cluster take
    /// turns, so the rate of these records does not grow with their number. The newest tombstones remain anyway,
    /// unless the keys need their room.
    ///
    /// @param update increases by one with each periodic update
    private boolean mayAnnounce(Status status, Origin own, long update) {
        return hasTurn(own, status.members().size(), update) || !retention.usesLessThan(2);
    }

    public static boolean hasTurn(Origin member, int members, long update) {
        int turns = Math.max(1, Math.ceilDiv(members, ANNOUNCERS));
        return Math.floorMod(Hash.of(member), turns) == Math.floorMod(update, turns);
    }

    /// A tombstone remains until its record is committed, because it is the only copy if the record is damaged.
    private void removeOthers(Status status) {
        if (follower.hasGaps()) {
            return; // the records behind a gap can be older than a tombstone, even if their writer was removed
        }
        boolean hasRoom = retention.usesLessThan(2);
        List<Member> faulty = hasRoom ? List.of() : withDiskFault(status);
        Map<Origin, Long> committed = new TreeMap<>();
        // A member that is too small confirms nothing, and needs the room.
        if (shortage.hasRoomFor(1) && faulty.isEmpty()) {
            status.logs().stream()
                    .filter(log -> log.committed() < follower.available(log.origin()))
                    .forEach(log -> committed.put(log.origin(), log.committed()));
        }
        List<Predicate<String>> unwritten = faulty.stream()
                .map(each -> UnwrittenKeys.decode(each.details().get(UnwrittenKeys.DETAIL)))
                .toList();
        Predicate<KeyEntry> isRemovable =
                tombstone -> tombstone.id().number() <= committed.getOrDefault(tombstone.writer(), Long.MAX_VALUE)
                        && unwritten.stream().noneMatch(keys -> keys.test(tombstone.key()));
        StateMap map = context.map();
        long delivered = context.wallMillis() - DELIVERY_MILLIS << Run.CLOCK_COUNTER_BITS;
        Set<Origin> complete = faulty.stream()
                .filter(this::hasAllRecordsOf)
                .map(Member::origin)
                .collect(Collectors.toCollection(TreeSet::new));
        ToLongFunction<Origin> announced =
                origin -> Math.max(map.timestamp(origin), complete.contains(origin) ? delivered : 0);
        retention.remove(isRemovable, map.completeTimestamp(announced));
    }

    /// These members can neither announce a timestamp nor confirm a deletion, so their tombstones would fill the maps
    /// of all members. They refuse new writes. One that had already begun arrives late, see [UnwrittenKeys].
    private static List<Member> withDiskFault(Status status) {
        return status.members().stream()
                .filter(each -> each.isReached() && each.member().details().has(Details.DISK))
                .map(Status.MemberStatus::member)
                .toList();
    }

    /// Lets the other members keep the tombstones that the unfinished writes of this node need.
    ///
    /// @param member any entry of the member list; only that of this node has an effect
    public void stateUnwrittenKeys(Member member) {
        if (!member.origin().equals(records.origin())) {
            return;
        }
        String keys = member.details().has(Details.LAST_RECORD) && isUsedAt(context.status())
                ? UnwrittenKeys.encode(records.writingKeys())
                : "";
        if (!keys.equals(member.details().get(UnwrittenKeys.DETAIL))) {
            context.post(new Event.DetailChanged(UnwrittenKeys.DETAIL, keys));
        }
    }

    private boolean hasAllRecordsOf(Member faulty) {
        try {
            long last = Long.parseLong(faulty.details().get(Details.LAST_RECORD));
            return follower.position(faulty.origin()) >= last && !follower.isBehind(faulty.origin());
        } catch (NumberFormatException _) {
            return false; // it states no number while it can still write, and then announces its timestamps itself
        }
    }
}
