package dev.rumor.state.cluster;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// What the other members state about their memory.
///
/// @param byCapacity the names of the members that limit the writes of this node
/// @param byMaxMemory those of them that state [#MAX_MEMORY]
/// @param hasTooSmall whether a present member cannot hold the keys
/// @param hasUnloaded whether a member can have keys on its disk that it cannot send
/// @param heldMemory the memory of the keys at a present member that has all of them; 0 if no member states it, and
///     [#UNKNOWN] if a member of release 0.2 has them
/// @param mustStateMemory whether this node is one of the few members that state the memory of their keys
@NullMarked
record MemberCapacities(
        TreeMap<Long, String> byCapacity,
        TreeMap<Long, String> byMaxMemory,
        boolean hasTooSmall,
        boolean hasUnloaded,
        long heldMemory,
        boolean mustStateMemory) {

    /// The detail with [Limits#capacity], in bytes.
    static final String CAPACITY = "key-capacity";

    /// The detail with [Limits#maxMemory], in bytes. Members state it only if it is less than twice their capacity.
    static final String MAX_MEMORY = "key-max-memory";

    /// The detail with the memory of a complete map, in bytes. Members state it only while one of them is too
    /// small.
    static final String MEMORY = "key-memory";

    /// The values of [Details#TOO_SMALL]: the member has loaded its own keys, or it has not.
    static final String LOADED = "loaded";

    static final String UNLOADED = "unloaded";

    static final long UNKNOWN = -1;

    static final MemberCapacities NONE = new MemberCapacities(new TreeMap<>(), new TreeMap<>(), false, false, 0, false);

    /// Each statement goes to all members, so only some of them state their memory.
    private static final int STATING_MEMBERS = 3;

    static MemberCapacities of(Status status, List<String> ignored) {
        TreeMap<Long, String> byCapacity = new TreeMap<>();
        TreeMap<Long, String> byMaxMemory = new TreeMap<>();
        boolean hasTooSmall = false;
        boolean hasUnloaded = false;
        boolean hasOlderHolder = false;
        long heldMemory = 0;
        int holders = 0;
        int ownRank = STATING_MEMBERS;
        for (MemberStatus each : status.members()) {
            Details details = each.member().details();
            if (each.member().origin().equals(status.origin())) {
                ownRank = holders++;
                continue;
            }
            hasUnloaded |= details.get(Details.TOO_SMALL).equals(UNLOADED);
            if (each.reachability() == Reachability.ABSENT || details.has(Details.STOPPED)) {
                continue;
            }
            if (details.has(Details.TOO_SMALL)) {
                hasTooSmall = true;
                continue;
            }
            String name = each.member().name();
            if (number(details, CAPACITY) > 0 && !ignored.contains(name)) {
                byCapacity.putIfAbsent(number(details, CAPACITY), name);
            }
            if (number(details, MAX_MEMORY) > 0 && !ignored.contains(name)) {
                byMaxMemory.putIfAbsent(number(details, MAX_MEMORY), name);
            }
            heldMemory = Math.max(heldMemory, number(details, MEMORY));
            holders += each.member().isActive() ? 1 : 0;
            // Release 0.2 applies every change. A later one can be too small, and cannot state it in this cluster.
            hasOlderHolder |= each.member().isActive()
                    && ClusterVersion.supportedBy(each.member().software()).equals(ClusterVersion.V0_2);
        }
        return new MemberCapacities(
                byCapacity,
                byMaxMemory,
                hasTooSmall,
                hasUnloaded,
                hasOlderHolder ? UNKNOWN : heldMemory,
                hasTooSmall && ownRank < STATING_MEMBERS);
    }

    /// Returns 0 if the member states no valid number.
    private static long number(Details details, String name) {
        String text = details.get(name);
        boolean isValid = !text.isEmpty() && text.length() <= 18 && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return isValid ? Long.parseLong(text) : 0;
    }
}
