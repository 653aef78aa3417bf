package dev.rumor.state.cluster;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.state.apply.MemberHeaps;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// What the other members state about their memory.
///
/// @param heaps those that can limit the writes of this node
/// @param hasTooSmall whether a present member cannot hold the keys
/// @param hasUnloaded whether a member can have keys on its disk that it cannot send
/// @param heldMemory the memory of the keys at a present member that has all of them; 0 if no member states it
/// @param heldDerived the derived part of `heldMemory`
/// @param isKeptElsewhere whether such a member keeps the keys over a restart, or this node would not either
/// @param needsDerived whether a member that is too small has spare capacity, and so depends on `heldDerived`
/// @param mustStateMemory whether this node is one of the few members that state the memory of their keys
@NullMarked
record MemberCapacities(
        MemberHeaps heaps,
        boolean hasTooSmall,
        boolean hasUnloaded,
        long heldMemory,
        long heldDerived,
        boolean isKeptElsewhere,
        boolean needsDerived,
        boolean mustStateMemory) {

    /// The detail with [Limits#capacity], in bytes.
    static final String CAPACITY = "key-capacity";

    /// The detail with [Limits#maxMemory], in bytes. Members state it only if it is less than twice their capacity.
    static final String MAX_MEMORY = "key-max-memory";

    /// The detail with the memory of a complete map, in bytes. Members state it only while one of them is too
    /// small.
    static final String MEMORY = "key-memory";

    /// The detail with the derived part of [#MEMORY], in bytes.
    static final String DERIVED_MEMORY = "key-derived-memory";

    /// The detail with [Limits#spare], in bytes.
    static final String SPARE = "key-spare";

    /// The values of [Details#TOO_SMALL]: the member has loaded its own keys, or it has not.
    static final String LOADED = "loaded";

    static final String UNLOADED = "unloaded";

    static final MemberCapacities NONE =
            new MemberCapacities(MemberHeaps.NONE, false, false, 0, 0, false, false, false);

    /// Each statement goes to all members, so only some of them state their memory.
    private static final int STATING_MEMBERS = 3;

    static MemberCapacities of(Status status, List<String> ignored) {

        boolean hasTooSmall = false;
        boolean hasUnloaded = false;
        boolean hasPersistentHolder = false;
        boolean isEphemeral = false;
        long heldMemory = 0;
        long heldDerived = 0;
        boolean needsDerived = false;
        int holders = 0;
        int persistentHolders = 0;
        int ownRank = STATING_MEMBERS;
        for (MemberStatus each : status.members()) {
            Details details = each.member().details();
            if (each.member().origin().equals(status.origin())) {
                isEphemeral = each.member().isEphemeral();
                ownRank = isEphemeral ? holders : persistentHolders;
                continue;
            }
            hasUnloaded |= details.get(Details.TOO_SMALL).equals(UNLOADED);
            if (!isPresent(each)) {
                continue;
            }
            if (details.has(Details.TOO_SMALL)) {
                hasTooSmall = true;
                needsDerived |= details.has(SPARE);
                continue;
            }

            heldMemory = Math.max(heldMemory, number(details, MEMORY));
            heldDerived = Math.max(heldDerived, number(details, DERIVED_MEMORY));
            boolean isPersistent = !each.member().isEphemeral();
            holders += each.member().isActive() ? 1 : 0;
            persistentHolders += each.member().isActive() && isPersistent ? 1 : 0;
            hasPersistentHolder |= isPersistent && number(details, MEMORY) > 0;
        }
        return new MemberCapacities(
                heaps(status, ignored),
                hasTooSmall,
                hasUnloaded,
                heldMemory,
                heldDerived,
                hasPersistentHolder || isEphemeral && heldMemory > 0,
                needsDerived,
                hasTooSmall && ownRank < STATING_MEMBERS);
    }

    private static MemberHeaps heaps(Status status, List<String> ignored) {
        List<MemberHeaps.Heap> heaps = new ArrayList<>();
        int tooSmall = 0;
        for (Member member : considered(status, ignored)) {
            MemberHeaps.Heap heap = heap(member);
            if (member.details().has(Details.TOO_SMALL)) {
                tooSmall++;
            } else if (heap.capacity() > 0) {
                heaps.add(heap);
            }
        }
        long present =
                status.members().stream().filter(MemberCapacities::isPresent).count();
        return MemberHeaps.of(heaps, (int) present, tooSmall);
    }

    private static MemberHeaps.Heap heap(Member member) {
        long capacity = number(member.details(), CAPACITY);
        long maxMemory = number(member.details(), MAX_MEMORY);
        return new MemberHeaps.Heap(
                member.name(), capacity, maxMemory > 0 ? maxMemory : 2 * capacity, number(member.details(), SPARE));
    }

    /// The names of the other present members whose capacity is below this memory.
    static List<String> exceededBy(long memory, long derived, Status status, List<String> ignored) {
        return considered(status, ignored).stream()
                .filter(each -> number(each.details(), CAPACITY) > 0
                        && heap(each).withDerived(derived).capacity() < memory)
                .map(Member::name)
                .toList();
    }

    private static List<Member> considered(Status status, List<String> ignored) {
        return status.members().stream()
                .filter(MemberCapacities::isPresent)
                .map(MemberStatus::member)
                .filter(each -> !each.origin().equals(status.origin()) && !ignored.contains(each.name()))
                .toList();
    }

    private static boolean isPresent(MemberStatus status) {
        return status.reachability() != Reachability.ABSENT
                && !status.member().details().has(Details.STOPPED);
    }

    /// Returns 0 if the member states no valid number.
    private static long number(Details details, String name) {
        String text = details.get(name);
        boolean isValid = !text.isEmpty() && text.length() <= 18 && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return isValid ? Long.parseLong(text) : 0;
    }
}
