package dev.rumor.consul.index;

import java.time.Instant;

/// Indexes with a time in the upper 30 bits, and a hash of the content in the lower 23. They need no
/// state, and fit the numbers of JavaScript.
public enum PortableNumbering implements Numbering {
    INSTANCE;

    /// The start of 2026.
    public static final long EPOCH_SECOND = 1_767_225_600;

    static final long MAX_TIME = (1L << 30) - 1;

    private static final int HASH_BITS = 23;

    static long index(long time, long hash) {
        return time << HASH_BITS | fingerprint(hash);
    }

    static long time(long index) {
        return index >>> HASH_BITS;
    }

    static long fingerprint(long index) {
        return index & (1L << HASH_BITS) - 1;
    }

    @Override
    public ContentVersion key(String key, long hash, Instant written) {
        return row(0, hash, written);
    }

    @Override
    public ContentVersion row(long id, long hash, Instant written) {
        long index = index(Math.clamp(written.getEpochSecond() - EPOCH_SECOND, 1, MAX_TIME), hash);
        return new ContentVersion(hash, index, index);
    }

    @Override
    public ContentVersion result(long query, long hash, Instant written) {
        return row(query, hash, written);
    }
}
