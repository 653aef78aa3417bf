/// The parts that the connections of peers and clients share. All resources are limited. [dev.rumor.host.DropReason]
/// lists the reasons why a connection is refused or closed.
///
/// | Class | Purpose |
/// |---|---|
/// | `EventLoops` | the threads for the network |
/// | `Channels` | the connections of one event loop |
/// | `Handover` | moves a connection to another event loop |
/// | `AuthenticationHandler`, `HandshakeThread` | TLS and the check of credentials |
/// | `RightsListener` | a handler that applies changed rights itself |
/// | `PendingConnections` | limits the connections without a handshake |
/// | `ConnectionLimits` | limits the other connections and their memory |
/// | `AddressShares` | the share of each remote address in these limits |
/// | `FlushQueue` | flushes a connection once for several frames |
///
/// This package is internal and can change in any release.
package dev.rumor.tcp.channel;
