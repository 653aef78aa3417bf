/// The keys of a node. [dev.rumor.state] has the replicated map itself, and [dev.rumor.storage.keys] stores it.
///
/// | Package | Purpose |
/// |---|---|
/// | `replica` | runs the map on the event loop, and writes keys; begin with `KeyValues` |
/// | `watch` | passes changes to the watchers |
/// | `history` | earlier values, and reverts |
/// | `schema` | checks values against rules |
///
/// This package is internal and can change in any release.
package dev.rumor.keys;
