package dev.rumor.state.deletions;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;

/// What remains of a tombstone.
///
/// @param key see [#hash]
/// @param rankTimestamp see [Rank]
/// @param rankStep see [Rank]
/// @param writer 14 bits of the hash of the origin, which only decide between equal timestamps
public record Deletion(long key, long timestamp, long rankTimestamp, long rankStep, int writer) {

    static final int MAX_WRITER = (1 << 14) - 1;

    /// Like [KeyEntry#compareOrder], without the record id.
    private static final Comparator<Deletion> ORDER = Comparator.comparingLong(Deletion::rankTimestamp)
            .thenComparingLong(Deletion::rankStep)
            .thenComparingLong(Deletion::timestamp);

    /// Stands for the record of a deletion in the report of a conflict.
    public static final StateRecordId UNKNOWN_ID = new StateRecordId(new Origin("unknown", 0), 1);

    static Deletion of(KeyEntry entry) {
        return of(hash(entry.key()), entry);
    }

    private static Deletion of(long key, KeyEntry entry) {
        Rank rank = Rank.of(entry);
        return new Deletion(key, entry.timestamp(), rank.timestamp(), rank.step(), hash(entry.writer()));
    }

    /// The first 8 bytes of SHA-256. With a simple hash, a client could construct a key whose deletion affects a key
    /// that it may not write.
    static long hash(String key) {
        try {
            return Decoder.fixed(MessageDigest.getInstance("SHA-256").digest(key.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private static int hash(Origin origin) {
        return (int) Hash.of(origin) & MAX_WRITER;
    }

    public boolean mayBeWrittenBy(Origin origin) {
        return writer == hash(origin);
    }

    /// Whether this entry of the same key is older, or [tied][#isTiedWith].
    boolean covers(KeyEntry entry) {
        return ORDER.compare(this, of(key, entry)) >= 0;
    }

    /// Usually, this deletion is then the end of that write itself. But two writers can also use the same timestamp.
    public boolean isTiedWith(KeyEntry entry) {
        return ORDER.compare(this, of(key, entry)) == 0;
    }

    /// The tombstone of a value that this deletion covers. A repeated value can be newer than its deletion.
    public KeyEntry applyTo(KeyEntry value) {
        long afterValue = Math.min(value.timestamp() + 1, StateRecord.MAX_TIMESTAMP);
        return value.deletedAt(isTiedWith(value) ? timestamp : Math.max(timestamp, afterValue));
    }

    /// Only for reports. No map may store this entry, because no record has its id.
    public KeyEntry describe(String name) {
        return KeyEntry.permanent(
                name,
                new WriteVersion(timestamp, UNKNOWN_ID),
                timestamp >>> Run.CLOCK_COUNTER_BITS,
                null,
                Writes.NONE,
                Attributes.NONE);
    }

    Deletion later(Deletion other) {
        return ORDER.thenComparingInt(Deletion::writer).compare(this, other) >= 0 ? this : other;
    }

    Deletion earlier(Deletion other) {
        return later(other) == this ? other : this;
    }
}
