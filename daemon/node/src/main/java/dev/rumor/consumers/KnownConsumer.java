package dev.rumor.consumers;

import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.ConsumerEntry;

/// The entry of a consumer of any member.
///
/// @param writer the origin of the member when it wrote the entry
public record KnownConsumer(Origin writer, String name, ConsumerEntry entry) {

    String host() {
        return writer.name();
    }
}
