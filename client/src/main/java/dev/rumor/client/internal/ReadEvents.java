package dev.rumor.client.internal;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.wire.CursorTracker;
import org.jspecify.annotations.NullMarked;

/// Gives the events of a batch their cursors.
@NullMarked
public final class ReadEvents {

    private ReadEvents() {}

    /// Advances the position past an event without a cursor, and returns the event with its cursor.
    public static ReadEvent pass(CursorTracker position, ReadEvent step, boolean allowsSuffix) {
        if (step instanceof ReadEvent.Received received) {
            RecordId id = received.record().id();
            return new ReadEvent.Received(received.record(), position.pass(id.origin(), id.number(), allowsSuffix));
        }
        RecordRange gap = ((ReadEvent.Gap) step).records();
        return new ReadEvent.Gap(gap, position.pass(gap.first().origin(), gap.last(), allowsSuffix));
    }
}
