package dev.rumor.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Describes a complete backup.
///
/// @param node the name of the node whose keys it contains
/// @param time when the node had exactly these keys
/// @param keys the number of values, without deleted keys
/// @param historyEntries the number of writes in the history
/// @param bytes the size of the file
/// @param sha256 of the whole file, as `sha256sum` prints it
/// @param outOfContact for how long the node had no connection to another member. If present, the backup can lack
///     the writes of other members during this time
@NullMarked
public record BackupSummary(
        String node,
        Instant time,
        long keys,
        long historyEntries,
        long rollouts,
        long bytes,
        String sha256,
        Optional<Duration> outOfContact) {}
