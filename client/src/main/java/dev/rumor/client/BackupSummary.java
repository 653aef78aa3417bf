package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.BackupEnd;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Describes a complete backup.
@NullMarked
public final class BackupSummary extends WrappedResult<BackupEnd> {

    BackupSummary(BackupEnd message) {
        super(message);
    }

    /// The name of the node whose keys it contains.
    public String node() {
        return message.getNode();
    }

    /// When the node had exactly these keys.
    public Instant time() {
        return Instant.ofEpochMilli(message.getTimeMs());
    }

    /// The number of values, without deleted keys.
    public long keys() {
        return message.getKeys();
    }

    /// The number of writes in the history.
    public long historyEntries() {
        return message.getHistoryEntries();
    }

    public long rollouts() {
        return message.getRollouts();
    }

    /// The size of the file.
    public long bytes() {
        return message.getSize();
    }

    /// Of the whole file, as `sha256sum` prints it.
    public String sha256() {
        return message.getSha256();
    }

    /// For how long the node had no connection to another member. If present, the backup can lack the writes of other
    /// members during this time.
    public Optional<Duration> outOfContact() {
        return message.hasOutOfContactMs()
                ? Optional.of(Duration.ofMillis(message.getOutOfContactMs()))
                : Optional.empty();
    }
}
