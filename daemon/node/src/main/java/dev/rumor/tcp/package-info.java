/// Runs a node over TCP. `channel` has the parts that all connections share; `peers` and `clients` build on it. None of
/// them uses this package.
///
/// | Class | Purpose |
/// |---|---|
/// | `TcpHost` | passes events to the node and its features, and performs the effects |
/// | `Listener` | accepts connections |
/// | `ProtocolDetector` | reads the first four bytes, and passes the connection to `peers` or `clients` |
/// | `Alarm` | the timer of the node |
/// | `SavedIdentity` | remembers whether the cluster has accepted or refused this node |
/// | `Address` | a deprecated type of release 0.1 |
///
/// A node and the connections of its peers belong to one event loop, so they need no locks. Clients, TLS handshakes,
/// name lookups and disk access run on other threads.
///
/// This package is internal and can change in any release, except for the types in `docs/reference/java.md`.
package dev.rumor.tcp;
