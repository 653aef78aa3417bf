package dev.rumor.tcp;

import org.jspecify.annotations.NullMarked;

/// The address in the methods of `dev.rumor.Rumor` and `dev.rumor.Config`, as in release 0.1.
///
/// @deprecated use [dev.rumor.client.Address]
@Deprecated(since = "0.2")
@NullMarked
public record Address(String host, int port) {

    /// @throws IllegalArgumentException if the text is not an address; the message is for users
    public static Address parse(String text) {
        return of(dev.rumor.client.Address.parse(text));
    }

    public static Address of(dev.rumor.client.Address address) {
        return new Address(address.host(), address.port());
    }

    public dev.rumor.client.Address toClientAddress() {
        return new dev.rumor.client.Address(host, port);
    }

    @Override
    public String toString() {
        return toClientAddress().toString();
    }
}
