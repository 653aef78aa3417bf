/// Runs a node over TCP. A message passes through these classes:
///
/// 1. [dev.rumor.tcp.Listener] accepts the connection. [dev.rumor.tcp.PeerDialer] decides when this node
///    connects to a peer itself.
/// 2. [dev.rumor.tcp.ProtocolDetector] reads the first four bytes and passes the connection to
///    [dev.rumor.tcp.PeerManager] or [dev.rumor.tcp.ClientConnections].
/// 3. [dev.rumor.tcp.PeerHandler] decodes the messages of a peer, and [dev.rumor.tcp.ClientHandler] the
///    requests of a client. Both become an [dev.rumor.protocol.Event].
/// 4. [dev.rumor.tcp.TcpHost] passes the event to the node and performs the [dev.rumor.protocol.Effect]s that
/// the node returns: it sends messages with [dev.rumor.tcp.PeerConnections], stores records, answers clients and
/// sets the [dev.rumor.tcp.Alarm].
///
/// Everything runs on the node's event loop, except name lookups and disk access. Therefore there are no locks.
///
/// All resources are limited. [dev.rumor.tcp.PendingConnections] limits connections without a handshake, and
/// [dev.rumor.tcp.ConnectionLimits] the connections of peers and clients and their memory.
/// [dev.rumor.host.DropReason] lists the reasons why a connection is refused or closed.
///
/// This package is internal and can change in any release, except for the types in `docs/java.md`.
package dev.rumor.tcp;
