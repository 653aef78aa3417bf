/// The connections to other nodes, and the state of each one. Start with [Link].
///
/// | Class | Task |
/// |---|---|
/// | `Link` | one connection: its traffic, and the parts in the next rows |
/// | `LinkHandshake` | how far the peer has identified itself |
/// | `SendProgress` | the records that the peer still has to get |
/// | `RouteUse`, `HubPeriod` | the use of the link in the mesh or the tree |
/// | `Comparison` | the recent questions to the peer |
/// | `Links` | accepts one link for each peer, and refuses the others |
/// | `OwnIdentity` | decides which of two processes with copies of a directory is the member |
/// | `Verifier`, `Witnesses` | which statements of peers count; see the package `trust` |
/// | `KnownMembers` | lets the host read the members and links |
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.links;
