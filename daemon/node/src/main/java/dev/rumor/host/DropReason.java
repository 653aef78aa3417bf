package dev.rumor.host;

import dev.rumor.client.Labelled;

/// Why a node refused or closed a connection. The names are values of a metric label, which dashboards and
/// alerts use. Do not change them.
public enum DropReason implements Labelled {
    /// The first bytes belong neither to a peer nor to a client.
    UNKNOWN_PROTOCOL,
    /// The first bytes are an HTTP request, which belongs to the port of the HTTP server.
    UNEXPECTED_HTTP,
    /// The other side does not use encryption, or has no valid secret, certificate or token.
    AUTHENTICATION_FAILED,
    /// The secret, the authority, the token or a right of an open connection was removed.
    CREDENTIALS_REVOKED,
    /// A client lacks the right for a request.
    PERMISSION_DENIED,
    /// A new connection replaced one of the address that has the most connections.
    ADDRESS_LIMIT,
    /// No handshake arrived in time.
    HANDSHAKE_TIMEOUT,
    /// Too many connections have not completed their handshake.
    TOO_MANY_HANDSHAKES,
    TOO_MANY_PEERS,
    TOO_MANY_CLIENTS,
    /// A new client replaced an idle one.
    IDLE_CLIENT,
    /// A peer violated the protocol.
    INVALID_PEER_MESSAGE,
    /// A client sent a request that cannot be decoded.
    INVALID_CLIENT_REQUEST,
    /// A frame arrived too slowly.
    SLOW_FRAME,
    /// Two members reported different values for the same write, or a copy of the keys exceeded its limits.
    UNCONFIRMED_KEYS,
    /// Incomplete frames and unsent data of all connections reached the memory limit.
    MEMORY_LIMIT,
    /// The operating system returned no connection, for example because the process has too many open files.
    ACCEPT_FAILED,
    /// The node cannot decode changes of keys or a system entry, and probably needs an upgrade.
    UNDECODABLE_KEYS
}
