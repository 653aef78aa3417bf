package dev.rumor.state.cluster;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.OwnRecords;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Decides which tombstones remain although no member can send an older write any more.
@NullMarked
public record TombstoneRetention(
        ReplicaContext context, MemoryShortage shortage, LogFollower follower, OwnRecords records) {

    /// The newest tombstones remain while there is room, because a removed member, a backup or a copy of a
    /// directory can bring an older write at any time.
    public static final int KEPT = 10_000;

    /// How long the others remain, so that a watcher that reconnects gets the deletion and no reset.
    private static final long RESUME_NANOS = Duration.ofMinutes(1).toNanos();

    /// About this many members announce their timestamps in one update, see [#mayAnnounce].
    private static final int ANNOUNCERS = 100;

    /// The entry with which a reachable member ends its disk fault arrives within this time.
    private static final long DELIVERY_MILLIS = 10_000;

    /// A node that is alone may not have reached its cluster yet. It needs its tombstones to detect conflicts
    /// with the writes of that cluster, so it keeps them while they need little room.
    public boolean keepsAll(Status status) {
        return status.members().size() < 2 && usesLessThan(10);
    }

    /// After a deletion, every member writes a record that announces its timestamp. The members of a large cluster take
    /// turns, so the rate of these records does not grow with their number. The newest tombstones remain anyway,
    /// unless the keys need their room.
    ///
    /// @param update increases by one with each periodic update
    public boolean mayAnnounce(Status status, Origin own, long update) {
        return hasTurn(own, status.members().size(), update) || !usesLessThan(2);
    }

    public static boolean hasTurn(Origin member, int members, long update) {
        int turns = Math.max(1, Math.ceilDiv(members, ANNOUNCERS));
        return Math.floorMod(Hash.of(member), turns) == Math.floorMod(update, turns);
    }

    /// A tombstone remains until its record is committed, because it is the only copy if the record is damaged.
    public void removeOthers(Status status, long nanos) {
        if (follower.hasGaps()) {
            return; // the records behind a gap can be older than a tombstone, even if their writer was removed
        }
        boolean hasRoom = usesLessThan(2);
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
                        && !mayBeUndone(tombstone)
                        && unwritten.stream().noneMatch(keys -> keys.test(tombstone.key()));
        StateMap map = context.map();
        long delivered = context.wallMillis() - DELIVERY_MILLIS << Run.CLOCK_COUNTER_BITS;
        Set<Origin> complete = faulty.stream()
                .filter(this::hasAllRecordsOf)
                .map(Member::origin)
                .collect(Collectors.toCollection(TreeSet::new));
        ToLongFunction<Origin> announced =
                origin -> Math.max(map.timestamp(origin), complete.contains(origin) ? delivered : 0);
        if (!hasRoom) {
            // The deleted value can still be on its way if its writer is not a member.
            map.removeTombstones(
                    nanos, 0, 0, isRemovable.and(tombstone -> map.hasApplied(tombstone.writes())), announced);
        }
        map.removeTombstones(nanos, RESUME_NANOS, hasRoom ? KEPT : 0, isRemovable, announced);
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
        String keys = member.details().has(Details.LAST_RECORD) ? UnwrittenKeys.encode(records.writingKeys()) : "";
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

    /// A late abort restores a key that its rollout has deleted. Only the tombstone shows that no client has
    /// deleted the key again. The limit for ended rollouts also limits these tombstones.
    private boolean mayBeUndone(KeyEntry tombstone) {
        Rank rank = tombstone.attributes().rank();
        return rank != null && context.map().entries().getVisible(RolloutKeys.definition(rank.rollout())) != null;
    }

    /// Whether the map is smaller than all limits, divided by this number.
    private boolean usesLessThan(int divisor) {
        Entries entries = context.map().entries();
        return entries.size() < context.limits().maxKeys() / divisor
                && entries.cost() < context.limits().maxBytes() / divisor
                && shortage.hasRoomFor(divisor);
    }
}
