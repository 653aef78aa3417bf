package dev.rumor.storage.migration;

import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Position;
import dev.rumor.storage.log.StateChange;
import dev.rumor.storage.migration.Format1Sequences.Range;
import dev.rumor.wire.records.Format1Stream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The records that a directory in format 1 has of one stream, and the log that they become.
@NullMarked
final class Format1Log {
    /// The node keeps the position of each missing record in memory, so it gives up the older part of a larger gap.
    private static final long MAX_MISSING_RECORDS = 1 << 22;

    final Format1Stream stream;

    /// All sequences that the node has stored, including deleted and damaged ones.
    final Format1Sequences held = new Format1Sequences();

    /// The sequences that the node has trimmed, or that no member had any more.
    final Format1Sequences deleted = new Format1Sequences();

    /// The intact records.
    final Format1Sequences found = new Format1Sequences();

    Format1Log(Format1Stream stream) {
        this.stream = stream;
    }

    Position end() {
        return stream.position(held.last());
    }

    private List<Range> notFound() {
        return held.last() == 0 ? List.of() : found.missingOf(List.of(new Range(1, held.last())));
    }

    /// The records that are damaged or have not arrived yet.
    List<Range> missing() {
        return deleted.missingOf(notFound());
    }

    List<Range> damaged() {
        return deleted.missingOf(found.missingOf(held.ranges()));
    }

    /// The missing records that the node will fetch from other members.
    List<Range> fetched() {
        return missing().stream()
                .map(each -> new Range(Math.max(each.first(), each.last() - MAX_MISSING_RECORDS + 1), each.last()))
                .toList();
    }

    /// The begin and the end of the log, and the gaps that the node will not fetch. [Recovery] treats all other gaps
    /// as damage.
    List<StateChange> describe() {
        Format1Sequences fetched = new Format1Sequences();
        fetched().forEach(fetched::add);
        Position begin = Position.START;
        List<StateChange> changes = new ArrayList<>();
        for (Range each : fetched.missingOf(notFound())) {
            Gap gap = new Gap(stream.position(each.first() - 1), stream.position(each.last()));
            if (each.first() == 1) {
                begin = gap.upTo();
            } else {
                changes.add(new StateChange.Skipped(stream.origin(), gap));
            }
        }
        changes.addFirst(new StateChange.Log(stream.origin(), begin, end()));
        return changes;
    }

    /// The log before the migration has written its records.
    StateChange describeEmpty() {
        Position begin = ((StateChange.Log) describe().getFirst()).begin();
        return new StateChange.Log(stream.origin(), begin, begin);
    }
}
