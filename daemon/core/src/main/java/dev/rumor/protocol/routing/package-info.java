/// Chooses the links on which records and receipts travel. Start with [Routing].
///
/// | Class | Task |
/// |---|---|
/// | `Routing`, `Topology` | the questions of other packages; the choice between mesh and tree |
/// | `Mesh` | a small cluster: each member sends its records to all others |
/// | `Hub` | with a delivery budget, one member of a mesh collects the records |
/// | `Tree`, `OriginLinks` | a large cluster: records travel along the links of one tree |
/// | `Uplinks`, `Ranking`, `Candidates`, `FleetStart` | choose the parent in the tree |
/// | `Dials` | opens and closes the connections of the tree |
/// | `Paths`, `Upstreams` | lead records around missing links, and into other zones |
/// | `Relay` | leads receipts and removals around missing links |
/// | `ZoneTransfers` | delays requests while records cross a slow link between zones |
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.routing;
