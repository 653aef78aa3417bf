/// Lets the jobs of a service restart it in turns, without a controller; see `docs/guides/restarts.md`.
///
/// A job reports its step, and its daemon does the rest. The entry of each member lists its turns, so the waiting jobs
/// agree on an order, and the turn of a dead host remains known. Entries can be late, so they never grant a turn. The
/// job that is next first notes its claim, and then asks the other hosts. A claim counts as a turn in their answers.
/// Of any jobs that have turns together, the last one to claim has therefore counted all others.
///
/// | Class | Purpose |
/// |---|---|
/// | `TurnRule` | decides whether a job may have a turn |
/// | `LocalRestarts`, `Restart` | the restarts of this node, and the steps of one |
/// | `RestartLoops` | finds the jobs that restart without a rest |
/// | `RestartHost` | all that these need from a node; they have no clock, thread or I/O |
/// | `RestartsFeature` | connects them to the node, and runs their timer |
/// | `NodeRestartHost` | reads the catalogue and the entries, and asks the members |
///
/// All methods run on the event loop, unless they say otherwise.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.restarts;

import org.jspecify.annotations.NullMarked;
