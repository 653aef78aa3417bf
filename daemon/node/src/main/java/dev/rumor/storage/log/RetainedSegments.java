package dev.rumor.storage.log;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Selects the segments to delete. Only the event loop uses this class.
///
/// A segment can be deleted if all its runs are removable, even if an older segment must remain. The logs then
/// begin after the deleted runs, so the runs of the same origins in older segments cannot be read any more.
final class RetainedSegments {

    private final TreeMap<Long, Segment> segments = new TreeMap<>();
    private final LogIndex index;

    RetainedSegments(LogIndex index, List<Segment> segments) {
        this.index = index;
        segments.forEach(this::add);
    }

    void add(Segment segment) {
        segments.put(segment.number, segment);
    }

    List<Segment> closed() {
        return List.copyOf(segments.headMap(segments.lastKey()).values());
    }

    /// The segment to which new groups are appended.
    Segment newest() {
        return segments.lastEntry().getValue();
    }

    /// Whether the log exceeds this size, and the newest segment contains most of it. A small log could otherwise
    /// never delete anything, because other members keep adding records to its only segment.
    boolean isNewestTooLarge(long maxBytes) {
        long bytes = Segment.totalCost(segments.values());
        return bytes > maxBytes && newest().cost() > bytes / 2;
    }

    /// Selects the oldest segments until the total [Run#cost][dev.rumor.protocol.log.Run#cost] is at most
    /// `maxBytes`, and all segments whose records are older than `oldestMillis`.
    record TrimLimits(List<Effect.Removable> removable, long maxBytes, long oldestMillis) {}

    /// @param bytes the total cost of the runs in these segments
    record TrimResult(List<Segment> segments, List<Event.LogBegin> logs, long bytes) {}

    /// Finds the segments that can be deleted, the oldest first.
    List<Segment> findRemovable(TrimLimits limits) {
        Map<Origin, Long> removable = new HashMap<>();
        limits.removable.forEach(each -> removable.put(each.origin(), each.upTo()));
        Set<Long> required = new HashSet<>();
        index.logs().forEach((origin, log) -> {
            long upTo = removable.getOrDefault(origin, 0L);
            log.forEachRun(upTo, (last, location) -> required.add(Segment.numberAt(location)));
        });
        long bytes = Segment.totalCost(segments.values());
        List<Segment> result = new ArrayList<>();
        for (Segment segment : segments.values()) {
            boolean exceedsLimits =
                    bytes > limits.maxBytes || segment.isOlderThan(limits.oldestMillis) || segment.cost() == 0;
            if (exceedsLimits && !required.contains(segment.number)) {
                result.add(segment);
                bytes -= segment.cost();
            }
        }
        return result;
    }

    /// Removes the result of [#findRemovable], except for the newest segment, because the log continues there.
    /// Expired runs leave their logs at once, and occupy the disk until their segment is deleted.
    TrimResult remove(List<Segment> found, List<Effect.Removable> removable) {
        List<Segment> removed = new ArrayList<>(found);
        removed.remove(newest());
        Set<Long> numbers = new HashSet<>();
        for (Segment segment : removed) {
            segments.remove(segment.number);
            numbers.add(segment.number);
        }
        List<Event.LogBegin> logs = new ArrayList<>();
        for (Effect.Removable each : removable) {
            OriginIndex log = removed.isEmpty() && !each.isExpired() ? null : index.get(each.origin());
            if (log == null) {
                continue;
            }
            boolean hasExpired = each.isExpired() && log.removeRowsUpTo(each.upTo());
            if (log.removeLocations(location -> numbers.contains(Segment.numberAt(location))) || hasExpired) {
                log.removeFirstGaps(each.upTo());
                logs.add(new Event.LogBegin(each.origin(), log.begin()));
            }
        }
        return new TrimResult(removed, logs, Segment.totalCost(removed));
    }
}
