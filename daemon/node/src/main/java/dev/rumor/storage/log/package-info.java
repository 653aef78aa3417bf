/// Stores the records of a node, in memory ([MemoryStore]) or in a log on disk ([DiskStore]).
///
/// **Content.** The log of an origin is a chain of runs. A run is a batch of records that is never divided, and
/// it contains the end of the previous run. A part of the chain can be missing because it is damaged, or because
/// no member has the records any more. Old records are removed only at the begin of a log.
///
/// **Write path.** The event loop calls [DiskStore#append]. [LogIndex] keeps the run in memory, and
/// [LogWriter] adds it to a queue. The thread of the `LogWriter` takes the queued runs as one group, and
/// [SegmentWriter] writes the group to a file and syncs the file. The `LogWriter` then reports the group to the
/// event loop, and the node acknowledges the records. Runs that arrive in the meantime form the next group, so a
/// slower disk leads to larger groups.
///
/// **Format.** The records are in a series of files ([Segment]). A segment contains groups, and a group contains
/// blocks ([Block]). The first block of a group is its header ([GroupHeader]). The other blocks contain runs
/// ([RunBlock]) or changes of the state ([StateChange]). Each segment begins with a snapshot of the state
/// ([LogState]), so that older segments can be deleted.
///
/// **Read path.** The newest runs are in memory. For all others, [OriginIndex] returns the positions on disk,
/// and [BackgroundReader] reads them on its own thread.
///
/// **Damage.** [Recovery] checks all segments at the start. Runs, group headers and snapshots show which records
/// are damaged, and the node fetches them from other members. If too much is damaged, the lost records can be
/// unknown. The node then uses a new origin, because it cannot keep the promises that it made under the old one.
///
/// **Format 1.** The package `migration` converts a log of release 0.1 before the store opens it.
///
/// **Errors.** After a failed sync, the writer cuts the log back and writes again, because a second sync could
/// succeed without writing the data. A full disk is not an error: records wait in memory until there is space.
///
/// **Threads.** There are no locks, because each object belongs to one thread: `LogIndex` to the event loop,
/// `SegmentWriter` and `LogState` to the `LogWriter`, and [SegmentReader] to the `BackgroundReader`.
///
/// **Layout on disk.** `golden/log-segment.txt` shows an example. The state is written twice, because other members
/// cannot replace it. A segment can end with up to 64 KiB of zeros, which the next groups overwrite; this makes small
/// writes faster. Writes of 16 KiB or more use direct I/O, which saves CPU time, so readers get these records from the
/// disk once they have left the up to 16 MiB in memory. If a direct write fails, the same pages are written in the
/// normal way. `fdatasync` follows both.
///
/// **Reused files.** The trimmed records leave the [ReusableFiles] when no segment has become full for five seconds,
/// when the disk is full, and at a normal stop or a start. After a crash, the reported number of discarded bytes can be
/// too low in such a file, because it includes only blocks whose marker is intact.
///
/// This package is internal and can change in any release.
package dev.rumor.storage.log;
