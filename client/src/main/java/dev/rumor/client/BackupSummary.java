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

    BackupSummary(BackupEnd content) {
        super(content);
    }

    /// The name of the node whose keys it contains.
    public String node() {
        return content.getNode();
    }

    /// When the node had exactly these keys.
    public Instant time() {
        return Instant.ofEpochMilli(content.getTimeMs());
    }

    /// The number of values, without deleted keys.
    public long keys() {
        return content.getKeys();
    }

    /// The number of writes in the history.
    public long historyEntries() {
        return content.getHistoryEntries();
    }

    public long rollouts() {
        return content.getRollouts();
    }

    /// The size of the file.
    public long bytes() {
        return content.getSize();
    }

    /// Of the whole file, as `sha256sum` prints it.
    public String sha256() {
        return content.getSha256();
    }

    /// For how long the node had no connection to another member. If present, the backup can lack the writes of other
    /// members during this time.
    public Optional<Duration> outOfContact() {
        return content.hasOutOfContactMs()
                ? Optional.of(Duration.ofMillis(content.getOutOfContactMs()))
                : Optional.empty();
    }
}
