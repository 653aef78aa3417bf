package dev.rumor.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.zip.CRC32C;

/// The index of a result: a time in the upper 30 bits, and a hash of the result in the lower 23. It fits the
/// numbers of JavaScript. A counter would differ between nodes and after a restart, and a time alone would miss
/// deletions and writes that arrive late.
final class ConsulIndex {

    /// The start of 2026.
    static final long EPOCH_SECOND = 1_767_225_600;

    private static final int HASH_BITS = 23;
    private static final long MAX_TIME = (1L << 30) - 1;

    private ConsulIndex() {}

    /// @param written the newest write in the result
    /// @param hash equal on all nodes that have this result
    static long of(Instant written, long hash) {
        return Math.clamp(written.getEpochSecond() - EPOCH_SECOND, 1, MAX_TIME) << HASH_BITS | fingerprint(hash);
    }

    /// The part of an index that identifies the result.
    static long fingerprint(long index) {
        return index & (1L << HASH_BITS) - 1;
    }

    /// The index for a client that has sent `known`: the same if the result is unchanged, and otherwise a higher
    /// one. If no higher index exists, the lower one makes the client start again.
    static long after(long known, long index) {
        long time = (known >>> HASH_BITS) + 1;
        if (known == 0 || time > MAX_TIME) {
            return index;
        }
        return fingerprint(known) == fingerprint(index)
                ? known
                : Math.max(index, time << HASH_BITS | fingerprint(index));
    }

    /// Adds a number to a hash, with the mixing function of SplitMix64.
    static long hash(long hash, long value) {
        long mixed = (hash + 1) * 0x9e3779b97f4a7c15L + value;
        mixed = (mixed ^ mixed >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }

    static long hash(long hash, byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return hash(hash, (long) bytes.length << Integer.SIZE | checksum.getValue());
    }

    static long hash(long hash, String text) {
        return hash(hash, text.getBytes(UTF_8));
    }
}
