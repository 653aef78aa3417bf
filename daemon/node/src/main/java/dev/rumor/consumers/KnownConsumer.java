package dev.rumor.consumers;

import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.ConsumerEntry;

/// The entry of a consumer of any member.
///
/// @param writer the origin of the member when it wrote the entry
/// @param writtenMillis the time of that write, with the clock of the cluster
public record KnownConsumer(Origin writer, long writtenMillis, String name, ConsumerEntry entry) {

    /// The clock of its host can be ahead, and a later change of the consumer writes the entry again.
    long beganMillis() {
        return Math.min(entry.beganMillis(), writtenMillis);
    }

    String host() {
        return writer.name();
    }
}
