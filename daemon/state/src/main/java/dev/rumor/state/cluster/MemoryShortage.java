package dev.rumor.state.cluster;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.NameList;
import dev.rumor.state.apply.CommitPlanner;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.Phase;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.apply.WriteLimits;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.MapUsage;
import dev.rumor.state.entry.StateRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Decides whether this node is too small for the keys of its cluster, and when it tries again. It also states the
/// capacity of this node.
///
/// A node is too small if the next record of a log, a copy, or its saved map exceeds [Limits#maxMemory]. It never
/// counts a change as applied that its map lacks, so no other member concludes that a key was deleted.
///
/// The deletions that make the keys fit again follow the record at which a log has stopped. When another member
/// states that its map is small enough, the node therefore empties its own map and copies that one. See
/// [Phase#EMPTIED].
@NullMarked
public final class MemoryShortage {

    private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(4).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofMinutes(5).toNanos();

    private static final long NOT_REQUESTED = Long.MAX_VALUE;
    private static final int MAX_NAMED = 20;

    private final ReplicaContext context;
    private final Limits limits;
    private final LogFollower follower;
    private final CommitPlanner commits;
    private final WriteLimits writeLimits;

    private MemberCapacities others = MemberCapacities.NONE;
    private Details stated = Details.NONE;

    /// The members about whose capacity this node has warned.
    private Set<String> exceeded = new TreeSet<>();

    /// The number of the commit that ends the shortage on the disk too; [#NOT_REQUESTED] until the map has all keys.
    private long recoveryCommit;

    private boolean hasCopyFailed;
    private long neededMemory;
    private long lastAttempt;
    private long pause = MIN_PAUSE_NANOS;

    public MemoryShortage(
            ReplicaContext context,
            LogFollower follower,
            CommitPlanner commits,
            WriteLimits writeLimits,
            long unloadedMemory) {
        this.context = context;
        this.limits = context.limits();
        this.follower = follower;
        this.commits = commits;
        this.writeLimits = writeLimits;
        this.neededMemory = unloadedMemory;
        this.hasCopyFailed = unloadedMemory > 0;
    }

    /// Whether another member states that it keeps the keys, see [TrimHandover].
    boolean reliesOnOthers() {
        return isTooSmall() && others.isKeptElsewhere();
    }

    /// Whether a full log must accept this record of this node. If all members are too small, none can trim its log
    /// before keys are deleted and their tombstones are removed. The memory of the map limits the number of such
    /// records.
    public boolean isRelievedBy(StateRecord record) {
        if (!isTooSmall() && !others.hasTooSmall() || !record.hasNoValues()) {
            return false;
        }
        return record.changes().isEmpty()
                ? !reliesOnOthers()
                : record.changes().stream()
                        .map(change -> context.map().find(change.key()))
                        .anyMatch(entry -> entry == null ? isTooSmall() : !entry.isTombstone());
    }

    /// Whether a log or a copy has stopped. No copy can help until [#tryAgain].
    public boolean lacksMemory() {
        return hasCopyFailed || follower.missingMemory() > 0;
    }

    /// Whether missing records can still be in a saved map, here or at another member.
    boolean hasUnloadedMap() {
        return context.phase().isUnloaded() || others.hasUnloaded();
    }

    /// Whether the members that limit writes have this multiple of the memory that the map needs.
    boolean hasRoomFor(int factor) {
        return !isTooSmall()
                && !others.hasTooSmall()
                && writeLimits.memory() < writeLimits.smallest().getKey() / factor;
    }

    public MapUsage usage() {
        Entries entries = context.map().entries();
        Map.Entry<Long, String> smallest = writeLimits.smallest();
        return new MapUsage(
                limits.withDerived(entries.derivedMemory()),
                entries.keys(),
                entries.cost(),
                writeLimits.memory(),
                smallest.getKey(),
                smallest.getValue(),
                isTooSmall() ? Math.max(neededMemory, others.heldMemory()) : 0);
    }

    /// @param memory that at which a copy has stopped, or 0
    public void copyStopped(long memory) {
        hasCopyFailed |= memory > 0;
        if (memory > 0 || follower.missingMemory() > 0) {
            neededMemory = memory > 0 ? memory : context.map().entries().memory() + follower.missingMemory();
        }
    }

    /// A node that is too small trims records that its store lacks, even if it has confirmed them. Its saved keys must
    /// not be served then. Its entry in the member list keeps this fact over a restart.
    public boolean isStoreOutdated() {
        return !commits.isDurable(recoveryCommit);
    }

    /// @param own the entry of this node before its start
    public void start(Member own) {
        if (own.details().has(Details.TOO_SMALL) || own.details().has(Details.UNSAVED)) {
            recoveryCommit = NOT_REQUESTED;
            stateShortage();
        }
    }

    /// Call this when the phase may have changed, and after a commit.
    public void recover() {
        if (recoveryCommit == NOT_REQUESTED && context.may(Phase.Action.STAGE)) {
            recoveryCommit = commits.request();
        }
        stateShortage();
    }

    /// The node has become too small, or is not too small any more.
    public void changed() {
        lastAttempt = context.nanos();
        pause = MIN_PAUSE_NANOS;
        recoveryCommit = NOT_REQUESTED;
        stateShortage();
    }

    private boolean isTooSmall() {
        return context.phase().isTooSmall();
    }

    /// Whether another present member has all keys.
    public boolean isHeldElsewhere() {
        return others.heldMemory() > 0;
    }

    /// @param isComplete whether the map has all keys that this node knows of
    public void update(Status status, boolean isComplete) {
        others = MemberCapacities.of(status, limits.ignoredMembers());
        long capacity = limits.capacity();
        // The disk limits only the writes of this node, so the other members do not learn its size.
        writeLimits.setCapacities(context.diskCapacity(), others.heaps());
        warnOfExceededMembers(status);
        state(MemberCapacities.CAPACITY, capacity == Limits.UNLIMITED ? "" : Long.toString(capacity));
        state(MemberCapacities.SPARE, limits.spare() == 0 ? "" : Long.toString(limits.spare()));
        boolean hasLittleRoom = capacity < Limits.UNLIMITED && limits.maxMemory() < 2 * capacity;
        state(MemberCapacities.MAX_MEMORY, hasLittleRoom ? Long.toString(limits.maxMemory()) : "");
        boolean statesMemory = isComplete && !isTooSmall() && others.mustStateMemory();
        long derived =
                statesMemory && others.needsDerived() ? context.map().entries().derivedMemory() : 0;
        state(MemberCapacities.DERIVED_MEMORY, derived == 0 ? "" : Long.toString(roundUp(derived)));
        state(MemberCapacities.MEMORY, statesMemory ? Long.toString(roundUp(writeLimits.memory())) : "");
        stateShortage();
    }

    private void warnOfExceededMembers(Status status) {
        long memory = writeLimits.memory();
        List<String> names = MemberCapacities.exceededBy(
                memory, context.map().entries().derivedMemory(), status, limits.ignoredMembers());
        List<String> added =
                names.stream().filter(name -> !exceeded.contains(name)).toList();
        exceeded = new TreeSet<>(names);
        if (!added.isEmpty()) {
            context.warn("the keys need " + memory + " bytes, which exceeds the capacity of "
                    + NameList.first(MAX_NAMED, added)
                    + "; a member that cannot hold the keys stops serving them; delete keys, or give these members a"
                    + " larger heap (-Xmx) or --key-capacity");
        }
    }

    /// Keeps five binary digits, so that most writes need no new statement.
    private static long roundUp(long memory) {
        long step = Math.max(1, Long.highestOneBit(memory) >> 4);
        return (memory / step + 1) * step;
    }

    private void stateShortage() {
        if (isTooSmall()) {
            state(MemberCapacities.MEMORY, "");
        }
        String kind = context.phase().isUnloaded() ? MemberCapacities.UNLOADED : MemberCapacities.LOADED;
        // Each statement is saved on its own, and each saved entry needs one of the two while the store is outdated.
        boolean isOnlyUnsaved = isStoreOutdated() && recoveryCommit != NOT_REQUESTED && commits.hasFault();
        if (isOnlyUnsaved) {
            state(Details.UNSAVED, "true");
        }
        state(Details.TOO_SMALL, isTooSmall() || isStoreOutdated() && !isOnlyUnsaved ? kind : "");
        if (!isOnlyUnsaved) {
            state(Details.UNSAVED, "");
        }
    }

    private void state(String name, String value) {
        if (!stated.get(name).equals(value)) {
            stated = stated.with(name, value);
            context.post(new Event.DetailChanged(name, value));
        }
    }

    /// Empties the map if the map of another member probably fits, and returns whether it did. The caller then
    /// copies that map.
    public boolean tryAgain() {
        if (!lacksMemory() || context.nanos() - lastAttempt < pause) {
            return false;
        }
        if (isHeldElsewhere() && fits(others.heldMemory(), others.heldDerived())) {
            beginAttempt();
            context.enter(Phase.EMPTIED);
            context.map().clear();
            follower.cleared();
            stateShortage();
            return true;
        }
        if (hasCopyFailed
                && !context.phase().isUnloaded()
                && !isHeldElsewhere()
                && fits(
                        context.map().entries().memory(),
                        context.map().entries().derivedMemory())) {
            beginAttempt(); // clients of this node have deleted keys
        }
        return false;
    }

    /// Leaves room, so that the next writes do not stop the node again.
    private boolean fits(long memory, long derived) {
        Limits raised = limits.withDerived(derived);
        return memory <= Math.max(raised.capacity(), raised.maxMemory() / 4 * 3);
    }

    private void beginAttempt() {
        hasCopyFailed = false;
        lastAttempt = context.nanos();
        pause = Math.min(MAX_PAUSE_NANOS, 2 * pause);
    }
}
