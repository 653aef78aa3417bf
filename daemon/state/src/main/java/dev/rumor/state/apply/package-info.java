/// Applies the logs to the map, and creates the records of this node.
///
/// | Class | Task |
/// |---|---|
/// | [Phase] | lists what the replica may do at each moment |
/// | [LogFollower] | applies each log in its order |
/// | [PendingChanges] | delays the receipts for records that the map has not applied |
/// | [OwnRecords], [LocalWrites], [WriteLimits] | create the records of this node |
/// | [CommitPlanner] | decides when the replica commits, and holds each trim of the log until then |
/// | [StoredKeys] | performs a commit: on SQLite in a daemon, and in memory in a simulated or ephemeral node |
///
/// ```
/// STARTING ──▶ LOADING ──▶ COPYING ◀──▶ SERVING ◀─────────────┐
///    origin     log applied     copied; rejoined              │ log applied
///                 │           │           │                   │
///                 └───────────┴───────────┴──▶ TOO_SMALL ─────┤
///                           no memory             │           │
///                        a smaller map exists     ▼           │
/// saved map too large ───────────────────────▶ EMPTIED ◀─▶ RELOADING
///                                                 copied; too large again
/// ```
///
/// A node that needs no copy skips `COPYING`. After a copy that two members have confirmed, it passes `LOADING` again.
///
/// This package is internal and can change in any release.
package dev.rumor.state.apply;
