package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.StateRecordId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/// The records that count as applied in a map, although it has given them up or has copied a map that did. An
/// absent member can still have their values. The lack of such a value does not prove that its key was deleted.
///
/// @param ranges those of an origin do not touch each other. The highest numbers come first, and remain at the limit
@NullMarked
public record LostRecords(List<Range> ranges) {

    public static final LostRecords NONE = new LostRecords(List.of());

    /// The encoded ranges must fit into the [Attributes] of a snapshot.
    private static final int MAX_RANGES = 32;

    record Range(long after, StateRecordId upTo) {

        boolean overlaps(Origin origin, long otherAfter, long otherUpTo) {
            return upTo.origin().equals(origin) && after < otherUpTo && otherAfter < upTo.number();
        }
    }

    boolean contains(StateRecordId id) {
        return overlaps(new Range(id.number() - 1, id));
    }

    public boolean containsAll(Origin origin, long after, long upTo) {
        return ranges.stream()
                .anyMatch(
                        each -> each.upTo.origin().equals(origin) && each.after <= after && upTo <= each.upTo.number());
    }

    private boolean overlaps(Range range) {
        return ranges.stream().anyMatch(each -> each.overlaps(range.upTo.origin(), range.after, range.upTo.number()));
    }

    /// Removes the ranges whose changes a copy of the other map has provided.
    LostRecords withoutApplied(MapProgress other) {
        return new LostRecords(ranges.stream()
                .filter(each -> other.of(each.upTo.origin()).number() < each.upTo.number()
                        || other.lost().overlaps(each))
                .toList());
    }

    public LostRecords with(Origin origin, long after, long upTo) {
        if (after >= upTo) {
            return this;
        }
        long first = after;
        long last = upTo;
        List<Range> all = new ArrayList<>();
        for (Range each : ranges) {
            if (each.overlaps(origin, after - 1, upTo + 1)) {
                first = Math.min(first, each.after);
                last = Math.max(last, each.upTo.number());
            } else {
                all.add(each);
            }
        }
        all.add(new Range(first, new StateRecordId(origin, last)));
        all.sort(Comparator.comparingLong((Range each) -> -each.upTo.number()).thenComparing(Range::upTo));
        return new LostRecords(all.stream().limit(MAX_RANGES).toList());
    }

    /// Adds the ranges of another map that this map has not passed.
    public LostRecords with(LostRecords other, ToLongFunction<Origin> applied) {
        LostRecords merged = this;
        for (Range each : other.ranges) {
            Origin origin = each.upTo.origin();
            merged = merged.with(origin, Math.max(each.after, applied.applyAsLong(origin)), each.upTo.number());
        }
        return merged;
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /// 0 if there are no ranges.
    long hash() {
        return ranges.stream().mapToLong(each -> each.upTo.hash() + each.after).sum();
    }

    public Encoder encode(Encoder encoder) {
        return encoder.list(ranges, each -> encoder.number(each.after).id(each.upTo));
    }

    public static LostRecords decode(Decoder decoder) throws InvalidStateException {
        long count = decoder.number("number of lost ranges", MAX_RANGES);
        return new LostRecords(List.copyOf(decoder.list(count, () -> new Range(decoder.number(), decoder.id()))));
    }
}
