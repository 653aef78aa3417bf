package dev.rumor.client;

import dev.rumor.client.text.HostAndPort;

/// The host and port of a node, for example `localhost:7400` or `[::1]:7400`.
///
/// @param host a name or an IP address, without brackets
/// @param port 0 to 65,535; port 0 is valid only for listening, and means that the system chooses a port
public record Address(String host, int port) {

    /// The port that a daemon uses by default.
    public static final int DEFAULT_PORT = HostAndPort.DEFAULT_PORT;

    public Address {
        HostAndPort.check(Arguments.required(host, "host"), port);
    }

    /// Parses the address of a node to connect to: `localhost`, `localhost:7400`, `::1` or `[::1]:7400`. The
    /// default port is [#DEFAULT_PORT].
    ///
    /// @throws IllegalArgumentException if the text is not an address, or if its port is 0; the message is for
    ///     users
    public static Address parse(String text) {
        HostAndPort parsed = HostAndPort.parse(Arguments.required(text, "text"));
        return new Address(parsed.host(), parsed.port());
    }

    /// Like [#parse(String)], but with another default port, and port 0 is valid.
    ///
    /// @throws IllegalArgumentException if the text is not an address; the message is for users
    public static Address parse(String text, int defaultPort) {
        HostAndPort parsed = HostAndPort.parse(Arguments.required(text, "text"), defaultPort);
        return new Address(parsed.host(), parsed.port());
    }

    @Override
    public String toString() {
        return new HostAndPort(host, port).toString();
    }
}
