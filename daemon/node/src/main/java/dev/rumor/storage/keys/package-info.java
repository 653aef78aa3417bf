/// The store of the keys on disk, and its thread.
/// **Format.** Each table has the columns `key`, `checksum` (CRC-32C of key and value) and `value`. `StoredMap`,
/// `HistoryRows`, `StoredDeletions`, `StoredHistory` and `StoredKeys` define every byte. A start also compares the
/// number and the hash of the keys. If the notes are lost, the node synchronises again, and leaves the running
/// rollouts.
///
/// **Commits** begin every five seconds if something has changed, and at once before a trim, after a copy, before a
/// member shows staged values, and at a clean stop. One also begins when its changes reach 1/128 of the heap, at most 8
/// MiB; if three times as much waits, changes of keys wait too. A failed commit is repeated after five seconds, and a
/// large one stops before it takes the last space from the log. After a gap, the node confirms later changes only when
/// it has committed its copy of the keys.
///
/// This package is internal and can change in any release.
@NullMarked
package dev.rumor.storage.keys;

import org.jspecify.annotations.NullMarked;
