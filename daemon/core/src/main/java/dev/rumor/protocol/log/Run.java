package dev.rumor.protocol.log;

import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;

/// Consecutive records of one origin. The origin encodes them once as one block of bytes, and this block is
/// never split: all members store and send it unchanged.
///
/// The core reads only the header. It passes the bytes from the event that contains them to the effect that
/// stores them.
///
/// Runs are equal if their headers are equal. Do not change the arrays after you have created a run.
public final class Run {

    /// The disk space and memory that a run needs in addition to the bytes of its records.
    public static final int RUN_OVERHEAD_BYTES = 128;

    /// The disk space and memory that a record needs in addition to its own bytes.
    public static final int RECORD_OVERHEAD_BYTES = 12;

    /// The number of bits below the milliseconds in [#clock].
    public static final int CLOCK_COUNTER_BITS = 16;

    private final Origin origin;
    private final Position previous;
    private final long first;
    private final long clock;
    private final int[] lengths;
    private final byte[] bytes;
    private final int size;
    private final Position end;
    private final byte[] signature;
    private final byte[] digest;

    /// @param previous end of the previous run of this origin
    /// @param first number of the first record; there can be unused numbers between `previous` and `first`
    /// @param clock [hybrid clock][dev.rumor.protocol.origins.HybridClock] of the last record
    /// @param lengths length of each record in bytes, at least one record
    /// @param bytes the content of all records
    /// @param hash running hash of the origin's log up to the end of this run
    public Run(Origin origin, Position previous, long first, long clock, int[] lengths, byte[] bytes, long hash) {
        if (first <= previous.number() || lengths.length == 0 || first > Position.MAX_NUMBER - lengths.length) {
            throw new IllegalArgumentException(
                    "invalid run: " + lengths.length + " records from " + first + " after " + previous);
        }
        long sum = 0;
        for (int length : lengths) {
            if (length < 0) {
                throw new IllegalArgumentException("invalid run: a record has " + length + " bytes");
            }
            sum += length;
        }
        if (sum != bytes.length) {
            throw new IllegalArgumentException(
                    "invalid run: its records have " + sum + " bytes, but it contains " + bytes.length);
        }
        this.origin = origin;
        this.previous = previous;
        this.first = first;
        this.clock = clock;
        this.lengths = lengths;
        this.bytes = bytes;
        this.size = bytes.length;
        this.end = new Position(first + lengths.length - 1, hash);
        this.signature = new byte[0];
        this.digest = null;
    }

    private Run(Origin origin, Run run, Position end, byte[] signature, byte[] digest) {
        this.signature = signature;
        this.digest = digest;
        this.origin = origin;
        this.previous = run.previous;
        this.first = run.first;
        this.clock = run.clock;
        this.lengths = run.lengths;
        this.bytes = run.bytes;
        this.size = run.size;
        this.end = end;
    }

    /// The same records in the log of another origin, see [dev.rumor.protocol.cluster.Branch].
    public Run withOrigin(Origin other) {
        return new Run(other, this, end, signature, digest);
    }

    public Run withSignature(byte[] newSignature) {
        return new Run(origin, this, end, newSignature, digest);
    }

    public Run withHash(long hash) {
        return new Run(origin, this, new Position(end.number(), hash), signature, digest);
    }

    /// @param computed by this host from this run, and never read from a peer or a disk
    public Run withDigest(byte[] computed) {
        return new Run(origin, this, end, signature, computed);
    }

    public Run withoutDigest() {
        return digest == null ? this : withDigest(null);
    }

    /// Saves the host a second pass over the records; null if the host has not kept it. It remains valid in each copy
    /// of this run, because it covers neither the origin, nor the signature, nor the hash of the end.
    public byte[] keptDigest() {
        return digest;
    }

    /// The signature of the origin, for the hosts. Without security, it is a checksum, or empty.
    public byte[] signature() {
        return signature;
    }

    public Origin origin() {
        return origin;
    }

    public Position previous() {
        return previous;
    }

    public long first() {
        return first;
    }

    /// The end of this run.
    public Position end() {
        return end;
    }

    public long clock() {
        return clock;
    }

    /// The number of records.
    public int count() {
        return lengths.length;
    }

    /// The length of record `k` in bytes; 0 is the first record of this run.
    public int length(int k) {
        return lengths[k];
    }

    /// The content of all records, for the hosts.
    public byte[] bytes() {
        return bytes;
    }

    /// The space that this run takes, which counts towards the retention limits.
    public long cost() {
        return RUN_OVERHEAD_BYTES + (long) lengths.length * RECORD_OVERHEAD_BYTES + size;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Run run
                && end.equals(run.end)
                && previous.equals(run.previous)
                && first == run.first
                && origin.equals(run.origin);
    }

    @Override
    public int hashCode() {
        return origin.hashCode() * 31 + end.hashCode();
    }

    @Override
    public String toString() {
        return origin + "/" + first + (lengths.length > 1 ? ".." + end.number() : "") + " (" + size + " B)";
    }

    /// Records that a client has sent and that have no numbers yet.
    ///
    /// @param records the encoded records, at least one
    ///
    /// @param clusterVersion the oldest version that can apply these records
    /// @param freesSpace whether a full log accepts these records, because it cannot be trimmed without them. The
    ///     host limits their number
    /// @param isInternal whether the host has created these records, so that the limit for payloads does not apply
    public record Draft(List<byte[]> records, ClusterVersion clusterVersion, boolean freesSpace, boolean isInternal) {
        public Draft {
            if (records.isEmpty()) {
                throw new IllegalArgumentException("a draft needs at least one record");
            }
        }

        public Draft(List<byte[]> records, ClusterVersion clusterVersion, boolean freesSpace) {
            this(records, clusterVersion, freesSpace, false);
        }

        public Draft(List<byte[]> records, ClusterVersion clusterVersion) {
            this(records, clusterVersion, false);
        }

        public Draft(List<byte[]> records) {
            this(records, ClusterVersion.LOWEST);
        }

        public int count() {
            return records.size();
        }

        /// The total length of the records in bytes.
        public long size() {
            long sum = 0;
            for (byte[] each : records) {
                sum += each.length;
            }
            return sum;
        }

        @Override
        public String toString() {
            return count() + " records (" + size() + " B)";
        }
    }
}
