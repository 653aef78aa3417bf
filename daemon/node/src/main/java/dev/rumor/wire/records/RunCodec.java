package dev.rumor.wire.records;

import dev.rumor.client.wire.Sha256;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.frame.MalformedException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.zip.CRC32C;

/// Combines records to runs, and encodes runs as blocks of bytes. Connections and disks use the same blocks. The
/// message `Run` in peer.proto defines the format.
///
/// A block does not contain the origin, so that the records can be moved to another one.
public final class RunCodec {

    /// The maximum number of records in a run. Nodes create smaller runs.
    public static final int MAX_RECORDS = 65_536;

    /// The bits of the running hash that the origin of a signed run can replace with its seal.
    public static final long SEAL_MASK = 0xffff_ffffL;

    private static final int POSITIONS_AND_CLOCK_BYTES = 4 * Long.BYTES;

    private static final int SIGNATURE_BYTES = 64;
    private static final int CHECKSUM_BYTES = 4;

    /// Creating an instance takes longer than hashing a small run.
    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(Sha256::newDigest);

    private RunCodec() {}

    // --- runs

    /// Encodes the drafts of this node as its next run.
    public static Run encode(Effect.AppendOwn own) {
        int count = 0;
        int size = 0;
        for (Run.Draft draft : own.drafts()) {
            count += draft.count();
            size = Math.toIntExact(size + draft.size());
        }
        int[] lengths = new int[count];
        byte[] bytes = new byte[size];
        int k = 0;
        int offset = 0;
        for (Run.Draft draft : own.drafts()) {
            for (byte[] record : draft.records()) {
                System.arraycopy(record, 0, bytes, offset, record.length);
                lengths[k++] = record.length;
                offset += record.length;
            }
        }
        byte[] digest = digest(own.previous().hash(), own.first(), own.clock(), count, index -> lengths[index], bytes);
        return new Run(own.origin(), own.previous(), own.first(), own.clock(), lengths, bytes, hash(digest))
                .withDigest(digest);
    }

    /// Whether the running hash of the run is correct. Only the signature covers a seal.
    public static boolean verify(Run run) {
        long difference = run.end().hash() ^ hash(digest(run));
        return (run.signature().length == SIGNATURE_BYTES ? difference & ~SEAL_MASK : difference) == 0;
    }

    /// Adds a checksum in place of a signature. A receiver verifies it much faster than the running hash.
    public static Run withChecksum(Run run) {
        return run.withSignature(checksum(run));
    }

    public static boolean hasChecksum(Run run) {
        return run.signature().length == CHECKSUM_BYTES;
    }

    /// Detects damage with the checksum, or with the running hash if the run has no checksum.
    public static boolean isIntact(Run run) {
        return hasChecksum(run) ? Arrays.equals(run.signature(), checksum(run)) : verify(run);
    }

    private static byte[] checksum(Run run) {
        CRC32C checksum = new CRC32C();
        checksum.update(hashedHeader(run.previous().hash(), run.first(), run.clock(), run.count(), run::length));
        checksum.update(run.bytes());
        checksum.update(
                ByteBuffer.allocate(Long.BYTES).putLong(run.end().hash()).array());
        return ByteBuffer.allocate(CHECKSUM_BYTES)
                .putInt((int) checksum.getValue())
                .array();
    }

    /// The SHA-256 digest from which the running hash of this run is taken.
    public static byte[] digest(Run run) {
        return run.keptDigest() != null
                ? run.keptDigest()
                : digest(run.previous().hash(), run.first(), run.clock(), run.count(), run::length, run.bytes());
    }

    /// Hashes a signed run once, for the checks of its running hash and of its signature.
    public static Run withDigestIfSigned(Run run) {
        return run.signature().length == SIGNATURE_BYTES ? run.withDigest(digest(run)) : run;
    }

    /// The running hash without a seal.
    public static long hash(byte[] digest) {
        return ByteBuffer.wrap(digest).getLong();
    }

    private static byte[] digest(
            long previous, long first, long clock, int count, IntUnaryOperator lengths, byte[] bytes) {
        MessageDigest digest = SHA_256.get();
        digest.update(hashedHeader(previous, first, clock, count, lengths));
        return digest.digest(bytes);
    }

    private static byte[] hashedHeader(long previous, long first, long clock, int count, IntUnaryOperator lengths) {
        ByteBuffer header = ByteBuffer.allocate(3 * Long.BYTES + (1 + count) * Integer.BYTES);
        header.putLong(previous).putLong(first).putLong(clock).putInt(count);
        for (int k = 0; k < count; k++) {
            header.putInt(lengths.applyAsInt(k));
        }
        return header.array();
    }

    // --- blocks

    /// The size of the block without the records.
    public static int headerSize(Run run) {
        int size = POSITIONS_AND_CLOCK_BYTES
                + varintSize(run.first() - run.previous().number())
                + varintSize(run.count());
        for (int k = 0; k < run.count(); k++) {
            size += varintSize(run.length(k));
        }
        return size + run.signature().length;
    }

    /// Writes the part of the block before the records. [Run#bytes] contains the records as the block does.
    public static void encodeHeader(Run run, ByteBuffer target) {
        target.putLong(run.previous().number())
                .putLong(run.previous().hash())
                .putLong(run.end().hash())
                .putLong(run.clock());
        putVarint(target, run.first() - run.previous().number());
        putVarint(target, run.count());
        for (int k = 0; k < run.count(); k++) {
            putVarint(target, run.length(k));
        }
        target.put(run.signature());
    }

    /// Decodes a block that takes all remaining bytes of the buffer. The run does not refer to the buffer. To
    /// check its running hash, call [#verify].
    public static Run decodeBlock(Origin origin, ByteBuffer block) throws MalformedException {
        try {
            Position previous = new Position(block.getLong(), block.getLong());
            long hash = block.getLong();
            long clock = block.getLong();
            long first = Math.addExact(previous.number(), getVarint(block));
            long count = getVarint(block);
            MalformedException.check(
                    count >= 1 && count <= MAX_RECORDS, "a run has 1 to " + MAX_RECORDS + " records", count);
            // The length of each record needs at least one byte.
            if (count > block.remaining()) {
                throw new MalformedException("a run is incomplete");
            }
            int[] lengths = new int[(int) count];
            long size = 0;
            for (int k = 0; k < lengths.length; k++) {
                long length = getVarint(block);
                if (length < 0 || length > RecordCodec.MAX_RECORD_BYTES) {
                    throw new MalformedException(
                            "a record has at most " + RecordCodec.MAX_RECORD_BYTES + " bytes, not " + length);
                }
                lengths[k] = (int) length;
                size += length;
            }
            long extra = block.remaining() - size;
            byte[] signature = new byte[extra == SIGNATURE_BYTES || extra == CHECKSUM_BYTES ? (int) extra : 0];
            block.get(signature);
            if (size != block.remaining()) {
                throw new MalformedException("a run has " + block.remaining() + " bytes, but its records have " + size);
            }
            byte[] bytes = new byte[block.remaining()];
            block.get(bytes);
            Run run = new Run(origin, previous, first, clock, lengths, bytes, hash);
            return signature.length == 0 ? run : run.withSignature(signature);
        } catch (BufferUnderflowException e) {
            throw new MalformedException("a run is incomplete");
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new MalformedException("invalid run: " + e.getMessage());
        }
    }

    // --- numbers with a variable length, as in protobuf

    public static int varintSize(long value) {
        return (Long.SIZE - Long.numberOfLeadingZeros(value | 1) + 6) / 7;
    }

    public static void putVarint(ByteBuffer target, long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            target.put((byte) (rest & 0x7F | 0x80));
            rest >>>= 7;
        }
        target.put((byte) rest);
    }

    public static long getVarint(ByteBuffer source) throws MalformedException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = source.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new MalformedException("a number has at most 10 bytes");
    }
}
