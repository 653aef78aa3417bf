package dev.rumor.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rumor.client.BackupSummary;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.deletions.Horizon;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.history.OldValue;
import dev.rumor.state.history.Revision;
import dev.rumor.state.map.ForgottenOrigins;
import dev.rumor.state.map.LostRecords;
import dev.rumor.state.map.MapProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// Defines every byte of a backup file:
///
/// ```
/// file  = "RUMORBAK" version:1 HEADER STATEMENT* DELETIONS* ENTRY* WRITE* END sha256:32
/// block = kind:1 length:4 content
/// ```
///
/// The length is big endian, and the contents use the [Encoder]. The entries and the writes are sorted by key. The
/// SHA-256 covers all bytes before it. It ends the file in every version, so a reader can tell damage from a newer
/// format.
///
/// A later release can append fields to a block, and can add blocks with an even kind; a reader skips both. A reader
/// refuses an unknown odd kind, and a higher version.
final class BackupFormat {

    static final byte[] MAGIC = "RUMORBAK".getBytes(US_ASCII);
    static final int VERSION = 1;
    static final int CHECKSUM_BYTES = 32;
    static final int BLOCK_HEAD_BYTES = 5;

    /// Twice the largest value.
    static final int MAX_BLOCK_BYTES = 16 << 20;

    // The kinds of blocks, in their order in the file.
    static final int HEADER = 1;
    /// A grant or a revocation. The kind is odd, because a release that skipped it would accept revoked tokens.
    static final int STATEMENT = 9;

    static final int DELETIONS = 2;
    static final int ENTRY = 3;
    static final int WRITE = 5;
    static final int END = 7;

    // The bits of a write.
    private static final int DELETION = 1;
    private static final int OF_ROLLOUT = 2;
    private static final int UNKNOWN_END = 4;
    private static final int REPEATED_PAST = 8;
    private static final int LATE = 16;
    private static final int REVERT = 32;

    private static final List<Revision.Past> PASTS =
            List.of(Revision.Past.UNKNOWN, Revision.Past.REPLACED, Revision.Past.CREATED, Revision.Past.REMOVED);

    /// @param millis the time of the snapshot, in milliseconds since 1970
    /// @param progress the records that the map had applied
    record Header(String node, long millis, Optional<Duration> outOfContact, MapProgress progress) {}

    /// One write in the history of a key.
    record Write(String key, Revision revision) {}

    /// Counts the content while a file is written or read.
    static final class Totals {
        private long keys;
        private long writes;
        private long rollouts;

        void add(KeyEntry entry) {
            keys += entry.isTombstone() || SystemKeys.contains(entry.key()) ? 0 : 1;
            rollouts += isRolloutDefinition(entry) ? 1 : 0;
        }

        void addWrite() {
            writes++;
        }

        BackupSummary summary(Header header, long bytes, String sha256) {
            Instant time = Instant.ofEpochMilli(header.millis());
            return KeyResults.backup(header.node(), time, keys, writes, rollouts, bytes, sha256, header.outOfContact());
        }
    }

    private BackupFormat() {}

    static boolean isRolloutDefinition(KeyEntry entry) {
        return !entry.isTombstone() && RolloutKeys.isDefinition(entry.key());
    }

    // --- HEADER

    static Encoder encode(Header header) {
        MapProgress progress = header.progress();
        Encoder block = new Encoder()
                .text(header.node())
                .number(header.millis())
                .number(header.outOfContact().map(time -> time.toMillis() + 1).orElse(0L));
        block.map(progress.origins(), block::origin, block::progress).number(progress.removedTimestamp());
        progress.lost().encode(progress.forgotten().encode(block));
        // A header without a horizon, as in each backup of release 0.4, states that the map has no deletions.
        return progress.hasDeletions() ? progress.horizon().encode(block) : block;
    }

    static Header decodeHeader(byte[] content) throws InvalidStateException {
        Decoder block = new Decoder(content);
        String node = block.text();
        long millis = block.number();
        Optional<Duration> outOfContact =
                Optional.of(block.number()).filter(each -> each > 0).map(each -> Duration.ofMillis(each - 1));
        SortedMap<Origin, OriginProgress> origins = block.map(block.number(), block::origin, block::progress);
        MapProgress progress =
                new MapProgress(origins, block.timestamp(), ForgottenOrigins.decode(block), LostRecords.decode(block));
        return new Header(
                node, millis, outOfContact, block.hasMore() ? progress.with(Horizon.decode(block)) : progress);
    }

    // --- STATEMENT

    static Encoder encode(AccessStatement statement) {
        return new Encoder().bytes(statement.bytes());
    }

    static AccessStatement decodeStatement(byte[] content) throws InvalidStateException {
        try {
            return new AccessStatement(new Decoder(content).bytes());
        } catch (IllegalArgumentException invalid) {
            throw new InvalidStateException(String.valueOf(invalid.getMessage()));
        }
    }

    // --- DELETIONS

    static Encoder encode(int index, Bucket bucket) {
        return new Encoder().number(index).bytes(bucket.bytes());
    }

    static Map.Entry<Integer, Bucket> decodeBucket(byte[] content) throws InvalidStateException {
        Decoder block = new Decoder(content);
        int index = (int) block.number("index of a bucket", Deletions.BUCKETS - 1);
        return Map.entry(index, Bucket.decode(index, block.bytes()));
    }

    // --- ENTRY

    static Encoder encode(KeyEntry entry) {
        return Encoder.begin(Format.TAGGED).entry(entry);
    }

    static KeyEntry decodeEntry(byte[] content) throws InvalidStateException {
        return Decoder.begin(content).entry();
    }

    // --- WRITE

    /// @param withValue false if the entry of the key has the value
    static Encoder encode(Write write, boolean withValue) {
        Revision revision = write.revision();
        int bits = (revision.value() == OldValue.None.DELETED ? DELETION : 0)
                | (revision.past() == Revision.Past.REPEATED ? REPEATED_PAST : 0)
                | (revision.isLate() ? LATE : 0)
                | (revision.isRevert() ? REVERT : 0)
                | (revision.isOfRollout() ? OF_ROLLOUT : 0)
                | (revision.hasUnknownEnd() ? UNKNOWN_END : 0);
        return new Encoder()
                .text(write.key())
                .number(bits)
                .value(withValue && revision.hasValue() ? revision.value().read() : null)
                .version(revision.version())
                .number(revision.millis())
                .lifetime(revision.lifetime())
                .fixed(revision.flags())
                .text(revision.author())
                .text(revision.message())
                .number(PASTS.indexOf(revision.storedPast()))
                .number(revision.earlier());
    }

    static Write decodeWrite(byte[] content) throws InvalidStateException {
        Decoder block = new Decoder(content);
        String key = block.text();
        long bits = block.number();
        byte[] value = block.value();
        OldValue none = (bits & DELETION) != 0 ? OldValue.None.DELETED : OldValue.None.MISSING;
        return new Write(
                key,
                new Revision(
                        block.version(),
                        block.number(),
                        value == null ? none : new OldValue.InMemory(value),
                        block.lifetime(),
                        block.fixed(),
                        block.text(),
                        block.text(),
                        (bits & OF_ROLLOUT) != 0,
                        decodePast(block, bits),
                        block.timestamp(),
                        (bits & UNKNOWN_END) != 0,
                        false,
                        (bits & LATE) != 0,
                        (bits & REVERT) != 0));
    }

    private static Revision.Past decodePast(Decoder block, long bits) throws InvalidStateException {
        Revision.Past past = PASTS.get((int) block.number("past of a write", PASTS.size() - 1));
        return (bits & REPEATED_PAST) != 0 ? Revision.Past.REPEATED : past;
    }

    // --- END

    /// @param horizonMillis the end of the last gap of the history, or 0
    static Encoder encodeEnd(long horizonMillis) {
        return new Encoder().number(horizonMillis);
    }

    static long decodeEnd(byte[] content) throws InvalidStateException {
        return new Decoder(content).number();
    }
}
