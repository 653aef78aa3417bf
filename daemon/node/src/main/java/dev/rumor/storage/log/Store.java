package dev.rumor.storage.log;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.version.ClusterVersion;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Stores the records of a node.
///
/// The event loop of the node calls all methods. Only [#open] and [#close] wait for the disk. The store posts
/// results as events to the consumer that its constructor received, during the call or later. The effects of the
/// node and the methods with the same names have the same meaning, see [Effect].
public interface Store extends AutoCloseable {

    /// Reads the existing records. Must be called once, before all other methods except [#close].
    ///
    /// @param wallMillis milliseconds since 1970, for the returned event
    /// @throws IOException with a message for the user if the existing data cannot be used
    Event.Started open(long wallMillis) throws IOException;

    /// Saves the origin of this data directory, and then posts [Event.OriginOpened].
    void openOrigin(Origin origin);

    /// Appends the run, or replaces the damaged run with the same end. The run can be read immediately.
    /// [Event.Stored] reports when it is durable. One event can cover several consecutive runs.
    void append(Run run);

    /// Like [#append], but may delay the write. Use it when no client waits for a receipt.
    default void appendDeferred(Run run) {
        append(run);
    }

    /// Writes the deferred runs now. If no run is waiting, the store writes the next one without delay.
    default void hurry() {}

    /// Remembers that these records are lost, see [Effect.Skip].
    void skip(Origin origin, Gap gap);

    /// Removes the oldest runs, see [Effect.Trim], and then posts [Event.Trimmed]. The result is not exact if
    /// the store can only delete complete files.
    void trim(List<Effect.Removable> removable, long maxBytes, long maxAgeMillis);

    /// Moves all records of `from` that follow this position to another origin, see [Effect.MoveRecords].
    /// [Event.Stored] reports runs that were appended earlier under their old origin.
    void moveRecords(Origin from, Position after, Origin to);

    /// Removes all information about the log of this origin, which has no records any more.
    void forget(Origin origin);

    /// Saves an entry of the member list. [#open] returns it at the next start.
    void saveEntry(Entry entry);

    void deleteEntry(Entry entry);

    /// Saves the version before all later writes, see [Effect.SaveClusterVersion]. A store in memory does nothing.
    default void saveClusterVersion(ClusterVersion version) {}

    /// Waits until that version is durable. Other threads call this before they write to the directory.
    default void awaitClusterVersion() throws IOException {}

    /// The total [Run#cost] of the appended runs that are not durable yet.
    long backlogBytes();

    /// The number of stored records.
    long recordCount();

    /// Reads the runs that follow the record `after`. The first one contains the next record, so it can also
    /// contain earlier records. Each further run follows the end of the previous one. Any number of reads can
    /// run at the same time.
    ///
    /// If the next record is damaged, the store posts [Event.Damaged] before it calls `callback`.
    ///
    /// @param upTo runs that end after this number are not read
    /// @param maxBytes limit for the total number of bytes; the result contains at least one run
    /// @param callback receives the runs on the event loop. The list is empty if the next record is damaged,
    ///     skipped or trimmed, and can be shorter than the limit allows.
    void read(Origin origin, long after, long upTo, int maxBytes, Consumer<List<Run>> callback);

    /// Returns the number of the next readable record after `after`. If all records are lost, returns `upTo + 1`.
    /// The records before it are not available, so a reader has to report a gap.
    long nextReadable(Origin origin, long after, long upTo);

    /// Overwrites the matching runs that have left their log, but are still in a file. Completes on the event loop.
    ///
    /// @param matches runs on another thread
    default CompletableFuture<Boolean> wipe(Predicate<Run> matches) {
        return CompletableFuture.completedFuture(true);
    }

    /// The listener is called on the event loop when a write fails, and when writes succeed again.
    default void setFaultListener(Consumer<Event.DiskChanged> listener) {}

    @Override
    void close();
}
