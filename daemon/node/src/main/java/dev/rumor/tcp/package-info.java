/// Runs a node over TCP. `channel` has the parts that all connections share; `peers` and `clients` build on it. None of
/// them uses this package.
///
/// | Class | Purpose |
/// |---|---|
/// | `TcpHost` | creates the parts below, connects them and starts them |
/// | `EventDispatcher` | passes events to the node, and its effects to the other parts and the features |
/// | `EffectPerformer` | selects the part that performs an effect |
/// | `StoreEffects`, `RunSender` | change the store, and send its records to peers |
/// | `DiskMonitor` | pauses the connections for a slow disk, and reports its faults |
/// | `Lifecycle` | knows the phase of the host, and stops the parts in their order |
/// | `NodeExecutor` | passes tasks to the event loop of the node |
/// | `KnownVersions`, `QueueLevels` | report the versions and the queues to other threads |
/// | `HostConnections` | opens and closes the connections of peers and clients together |
/// | `HostCredentials` | applies new credentials and revocations to the connections |
/// | `NodeForPeers` | the node, as `peers` uses it |
/// | `Listener` | accepts connections |
/// | `ProtocolDetector` | reads the first four bytes, and passes the connection to `peers` or `clients` |
/// | `Alarm` | the timer of the node |
/// | `NodeReadiness` | makes the node ready, or refuses its clients if it is a duplicate |
/// | `SavedIdentity` | remembers whether the cluster has accepted or refused this node |
///
/// A node and the connections of its peers belong to one event loop, so they need no locks. Clients, TLS handshakes,
/// name lookups and disk access run on other threads.
///
/// This package is internal and can change in any release, except for the types in `docs/reference/java.md`.
package dev.rumor.tcp;
