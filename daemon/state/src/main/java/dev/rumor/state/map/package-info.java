/// The map itself, its snapshots, and the cursors of its watchers.
///
/// | Class | Task |
/// |---|---|
/// | [StateMap] | applies records, and merges the entries of other maps |
/// | [LifetimeRules], [Conflicts] | decide which values are visible, and which writes were lost |
/// | [Snapshot], [Cursor], [UnloggedChanges] | decide whether a watcher can resume |
/// | [StoredMap] | the rows in the store |
/// | [AbsenceRules] | distinguishes a missed write from a deleted one |
/// | [LostRecords], [LateWrites] | limit what the absence of a key proves before the horizon of the deletions |
///
/// This package is internal and can change in any release.
package dev.rumor.state.map;
