package dev.rumor.state.entry;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/// The writes of a key that a node has received: all writes up to a timestamp, and the latest ones.
///
/// Each write contains this list. If a write replaces another one that its list does not cover, two nodes have
/// changed the key at the same time. It is not sufficient to name only the replaced write: if node A writes a
/// key twice while node B writes it once, the second write of A replaces the first one, and nobody would notice
/// that it also replaces the write of B.
///
/// @param upTo the node had received all writes up to this timestamp
/// @param newest the last write of each origin, the newest first, at most [#MAX_WRITERS]. If a key has more
///     writers, a late write of the others can be reported as a conflict that did not happen, but no conflict is
///     missed
public record Writes(long upTo, List<WriteVersion> newest) {

    public static final int MAX_WRITERS = 32;

    public static final Writes NONE = new Writes(0, List.of());

    public Writes {
        if (newest.size() > MAX_WRITERS) {
            throw new IllegalArgumentException(newest.size() + " writers, the limit is " + MAX_WRITERS);
        }
        newest = List.copyOf(newest);
    }

    /// Whether the node is known to have received this write.
    public boolean covers(WriteVersion write) {
        for (WriteVersion each : newest) {
            if (each.id().origin().equals(write.id().origin())
                    && each.id().number() >= write.id().number()) {
                return true;
            }
        }
        return write.timestamp() <= upTo;
    }

    /// Whether the node has certainly not received this write.
    public boolean lacks(WriteVersion write) {
        return newest.size() < MAX_WRITERS && !covers(write);
    }

    public Writes with(WriteVersion write) {
        return merge(new Writes(0, List.of(write)));
    }

    /// The result does not depend on the order in which lists are merged.
    public Writes merge(Writes other) {
        if (newest.size() + other.newest.size() <= 1) {
            return new Writes(Math.max(upTo, other.upTo), newest.isEmpty() ? other.newest : newest);
        }
        List<WriteVersion> all = new ArrayList<>(newest);
        all.addAll(other.newest);
        all.sort(Comparator.reverseOrder());
        List<WriteVersion> merged = new ArrayList<>();
        for (WriteVersion each : all) {
            if (merged.size() < MAX_WRITERS && !containsOrigin(merged, each.id().origin())) {
                merged.add(each);
            }
        }
        return new Writes(Math.max(upTo, other.upTo), merged);
    }

    /// Omits the write of this origin if the list has it under another origin too.
    public Writes withoutFormerId(Origin divided) {
        return new Writes(
                upTo,
                newest.stream()
                        .filter(each -> !each.id().origin().equals(divided)
                                || newest.stream().filter(each::isSameWrite).count() == 1)
                        .toList());
    }

    Writes rename(UnaryOperator<StateRecordId> ids) {
        return new Writes(upTo, newest.stream().map(each -> each.rename(ids)).toList());
    }

    long hash() {
        long hash = upTo;
        for (WriteVersion each : newest) {
            hash = Hash.combine(hash, each.id().hash());
        }
        return hash;
    }

    private static boolean containsOrigin(List<WriteVersion> writes, Origin origin) {
        for (WriteVersion each : writes) {
            if (each.id().origin().equals(origin)) {
                return true;
            }
        }
        return false;
    }
}
