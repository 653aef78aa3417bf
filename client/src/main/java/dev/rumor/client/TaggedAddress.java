package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// A further address of an instance, for example in another network or for another protocol.
///
/// @param address any line of text, because some frameworks store a URL here
/// @param port 0 if there is none
@NullMarked
public record TaggedAddress(String address, int port) {

    /// @throws IllegalArgumentException if a value is outside the [ServiceLimits]
    public TaggedAddress {
        ServiceLimits.line("a tagged address", address, ServiceLimits.MAX_VALUE);
        ServiceLimits.unsignedShort("the port of a tagged address", port, 0);
    }
}
