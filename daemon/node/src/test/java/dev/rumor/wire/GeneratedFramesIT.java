package dev.rumor.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.rumor.protocol.message.Message;
import dev.rumor.tcp.channel.TlsPipe;
import dev.rumor.wire.clients.ClientCodec;
import dev.rumor.wire.clients.RequestRoundTrip;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.FrameGenerator;
import dev.rumor.wire.peers.PeerCodec;
import dev.rumor.wire.peers.RoundTrip;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Decodes generated frames. The decoder must return a message or throw a [MalformedException]. The node must
/// handle each message without an exception, and the memory use must be limited. The frames arrive through TLS.
@Tag("node")
class GeneratedFramesIT {

    private static final int PEER_FRAMES = 1_500_000;
    private static final int CLIENT_FRAMES = 500_000;
    private static final int RUNS = 50_000;
    private static final long SEED = 20_261_120;

    /// The decoder can allocate this amount of memory for each frame.
    private static final long ALLOCATED_BYTES = 16 << 10;
    /// The decoder can also allocate this amount for each byte of the frame. An empty record, for example, has
    /// only 2 bytes in the frame, but becomes an object.
    private static final long ALLOCATED_PER_BYTE = 160;

    /// After a garbage collection, the test can use at most this amount more than at its start.
    private static final long RETAINED_BYTES = 8 << 20;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final ByteBuffer direct = ByteBuffer.allocateDirect(16 << 20);
    private int valid;

    private interface Decoder {
        Object decode(ByteBuffer frame) throws MalformedException;
    }

    @Test
    void aNodeHandlesAnyFrameOfAPeer(@TempDir Path directory) throws IOException {
        TlsPipe generator = new TlsPipe(FrameGenerator.forPeers(SEED), directory);
        long before = usedMemory();
        FuzzedNode node = new FuzzedNode();
        for (int k = 0; k < PEER_FRAMES; k++) {
            if (decode(k, generator.next(), PeerCodec::decode, RoundTrip::checkPeerFrame) instanceof Message message) {
                node.receive(message);
            }
        }
        assertThat(usedMemory() - before).isLessThan(RETAINED_BYTES);
        assertThat(node.admissions()).as("how often the peer was admitted").isGreaterThan(PEER_FRAMES / 1_000);
        assertThat(valid).as("number of valid frames").isBetween(PEER_FRAMES / 10, PEER_FRAMES / 2);
    }

    @Test
    void anyFrameOfAClientIsDecodedOrRefused(@TempDir Path directory) throws IOException {
        TlsPipe generator = new TlsPipe(FrameGenerator.forClients(SEED), directory);
        long before = usedMemory();
        for (int k = 0; k < CLIENT_FRAMES; k++) {
            decode(k, generator.next(), ClientCodec::decodeRequest, RequestRoundTrip::checkClientFrame);
        }
        assertThat(usedMemory() - before).isLessThan(RETAINED_BYTES);
        assertThat(valid).isBetween(CLIENT_FRAMES / 10, CLIENT_FRAMES * 9 / 10);
    }

    @Test
    void aNodeHandlesRunsWithInvalidRecords() {
        FrameGenerator generator = FrameGenerator.forPeers(SEED);
        FuzzedNode node = new FuzzedNode();
        for (int k = 0; k < RUNS; k++) {
            Message.Runs runs = new Message.Runs(new Message.Delivery(true, false), List.of(generator.run()));
            runs.runs().forEach(RoundTrip::checkRun);
            node.receive(runs);
        }
    }

    /// Decodes a frame and returns the result; null if the frame is invalid. Uses a heap buffer and a direct
    /// buffer in turn.
    private Object decode(int number, byte[] frame, Decoder decoder, Decoder roundTrip) {
        ByteBuffer bytes = number % 2 == 0
                ? ByteBuffer.wrap(frame)
                : direct.clear().put(frame).flip();
        try {
            if (!isValid(decoder, bytes, false)) {
                return null;
            }
            valid++;
            return roundTrip.decode(bytes);
        } catch (MalformedException | RuntimeException | Error uncaught) {
            throw new AssertionError("frame " + number + ": " + HexFormat.of().formatHex(frame), uncaught);
        }
    }

    /// @param again whether this is the second attempt; the first attempt can need more memory to load classes
    private static boolean isValid(Decoder decoder, ByteBuffer frame, boolean again) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        boolean valid = true;
        try {
            decoder.decode(frame.duplicate());
        } catch (MalformedException invalid) {
            valid = false;
        }
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        if (allocated <= ALLOCATED_BYTES + ALLOCATED_PER_BYTE * frame.remaining()) {
            return valid;
        }
        if (again) {
            throw new AssertionError(allocated + " bytes allocated for a frame of " + frame.remaining());
        }
        return isValid(decoder, frame, true);
    }

    private static long usedMemory() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
