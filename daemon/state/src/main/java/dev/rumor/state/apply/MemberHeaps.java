package dev.rumor.state.apply;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The heaps of the other present members. They limit a write only if more than a tenth of the present members
/// cannot hold it.
///
/// A member that is already too small is never the limit, because a refusal would not help it. It still counts
/// towards the tenth. Otherwise growing keys would stop one tenth of the members after the other.
///
/// @param heaps of the members that do not state that they are too small; sorted by capacity
/// @param tolerated the number of these heaps that a write may exceed
@NullMarked
public record MemberHeaps(List<Heap> heaps, int tolerated) {
    public static final MemberHeaps NONE = new MemberHeaps(List.of(), 0);

    /// See `Limits.capacity`, `Limits.maxMemory` and `Limits.spare`.
    public record Heap(String member, long capacity, long maxMemory, long spare) {

        /// See `Limits.withDerived`.
        public Heap withDerived(long derived) {
            return new Heap(member, capacity + Math.min(derived, spare), maxMemory + Math.min(derived, 2 * spare), 0);
        }
    }

    /// @param present the number of present members, including this node
    /// @param tooSmall the number of those that state that they are too small
    public static MemberHeaps of(List<Heap> heaps, int present, int tooSmall) {
        return new MemberHeaps(
                heaps.stream().sorted(Comparator.comparingLong(Heap::capacity)).toList(),
                Math.max(0, present / 10 - tooSmall));
    }

    private boolean hasSpare() {
        return heaps.stream().anyMatch(heap -> heap.spare() > 0);
    }

    MemberHeaps withDerived(long derived) {
        return derived == 0 || !hasSpare()
                ? this
                : new MemberHeaps(
                        heaps.stream()
                                .map(heap -> heap.withDerived(derived))
                                .sorted(Comparator.comparingLong(Heap::capacity))
                                .toList(),
                        tolerated);
    }

    /// The capacity that limits a map of this size, and its member. A member cannot hold more than twice its
    /// capacity, even if it has not noticed that yet.
    Optional<Map.Entry<Long, String>> capacity(long memory) {
        for (int k = tolerated; k < heaps.size(); k++) {
            Heap heap = heaps.get(k);
            if (heap.capacity() >= memory / 2) {
                return Optional.of(Map.entry(heap.capacity(), heap.member()));
            }
        }
        return Optional.empty();
    }

    /// The lowest `Limits.maxMemory` of the members that can limit a map of this size, and its member.
    Optional<Map.Entry<Long, String>> maxMemory(long memory) {
        return heaps.stream()
                .skip(tolerated)
                .filter(heap -> heap.capacity() >= memory / 2)
                .min(Comparator.comparingLong(Heap::maxMemory))
                .map(heap -> Map.entry(heap.maxMemory(), heap.member()));
    }
}
