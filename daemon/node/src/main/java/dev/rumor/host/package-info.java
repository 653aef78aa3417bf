/// A host runs the protocol of a node: it passes events to the protocol and performs the effects that the
/// protocol returns. This package contains the parts of a host that do not depend on TCP.
///
/// [dev.rumor.host.records.RequestHandler] passes broadcasts to the node, and answers them when enough members have
/// stored them. [dev.rumor.host.records.Subscriptions] opens a [dev.rumor.host.records.LogReader] for each client that
/// reads records. Requests read the state of the node through [dev.rumor.host.NodeView].
///
/// This package is internal and can change in any release, except for the types in `docs/reference/java.md`.
package dev.rumor.host;
