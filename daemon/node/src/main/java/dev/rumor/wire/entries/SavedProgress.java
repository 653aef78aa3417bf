package dev.rumor.wire.entries;

import dev.rumor.client.ConsumerResult;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The position and the results of a consumer. Each map has a record number for each origin, or 0 by default.
///
/// @param position the consumer has acknowledged all its records up to this number
/// @param began the records up to this number existed when the consumer was created
/// @param forgotten the results up to this number are unknown, except for `unhandled`
/// @param missing the consumer still has to get a gap up to this number, although the log does not show it
/// @param unhandled the acknowledged records that were not handled, the oldest first
@NullMarked
public record SavedProgress(
        Map<Origin, Long> position,
        Map<Origin, Long> began,
        Map<Origin, Long> forgotten,
        Map<Origin, Long> missing,
        List<Unhandled> unhandled) {

    public static final SavedProgress NONE = new SavedProgress(Map.of(), Map.of(), Map.of(), Map.of(), List.of());

    public record Unhandled(Origin origin, long first, long last, ConsumerResult.State state, String reason) {}
}
