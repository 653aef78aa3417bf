/// The front end for the client protocol. It has its own event loop, and its handlers reach the node only through
/// [dev.rumor.api.Session]. A simple operation needs no change here; see [dev.rumor.wire.clients].
///
/// | Class | Purpose |
/// |---|---|
/// | `ClientConnections` | the entry point: accepts clients up to a limit |
/// | `ClientHandler` | serves the requests of one client, with flow control |
/// | `ClientTransport` | what a handler needs from the port |
/// | `ServiceHandler`, `CatalogStream` | changes and lists of services |
/// | `RolloutHandler` | the gate and the reports of a watcher |
/// | `FairQueue` | runs the reads of all clients in turn |
///
/// This package is internal and can change in any release.
package dev.rumor.tcp.clients;
