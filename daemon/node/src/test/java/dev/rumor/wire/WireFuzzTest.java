package dev.rumor.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.wire.clients.RequestRoundTrip;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.RoundTrip;
import dev.rumor.wire.records.CursorCodec;
import dev.rumor.wire.records.RecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests for the fuzzer Jazzer, see docs/internals/testing.md. In a normal build, each test uses only recorded input.
class WireFuzzTest {

    @MethodSource("peerFrames")
    @FuzzTest
    void anyPeerFrameIsHandledOrRefused(byte[] frame) {
        try {
            new FuzzedNode().receive(RoundTrip.checkPeerFrame(ByteBuffer.wrap(frame)));
        } catch (MalformedException invalid) {
            // Invalid frames must cause this exception.
        }
    }

    @MethodSource("clientFrames")
    @FuzzTest
    void anyClientFrameIsDecodedOrRefused(byte[] frame) {
        try {
            RequestRoundTrip.checkClientFrame(ByteBuffer.wrap(frame));
        } catch (MalformedException invalid) {
            // Invalid frames must cause this exception.
        }
    }

    @MethodSource("records")
    @FuzzTest
    void anyRecordIsDecodedOrSkipped(byte[] record) {
        RoundTrip.checkRun(SampleMessages.encode(Position.START, 1, List.of(record)));
    }

    @MethodSource("cursors")
    @FuzzTest
    void anyCursorIsDecodedOrRefused(byte[] cursor) {
        CursorCodec codec = new CursorCodec("default");
        String text = new String(cursor, StandardCharsets.UTF_8);
        try {
            // The tracker adds a valid checksum.
            Map<Origin, Long> numbers = codec.decode(new CursorTracker(text).pass("n1~000007", 7, false));
            assertThat(codec.decode(codec.encode(numbers))).isEqualTo(numbers);
        } catch (MalformedException invalid) {
            assertThat(invalid.getMessage()).isNotBlank();
        }
    }

    static Stream<byte[]> cursors() {
        String encoded = new CursorCodec("default").encode(Map.of(SampleMessages.ORIGIN, 7L));
        return Stream.of(encoded.getBytes(StandardCharsets.UTF_8));
    }

    static Stream<byte[]> peerFrames() throws IOException {
        return golden(Path.of("src/test/resources/golden/peer-frames.txt"));
    }

    static Stream<byte[]> clientFrames() throws IOException {
        return golden(Path.of("../../client/src/test/resources/golden/client-frames.txt"));
    }

    static Stream<byte[]> records() {
        return Stream.of(RecordCodec.encode("news", "grüße".getBytes(StandardCharsets.UTF_8)));
    }

    private static Stream<byte[]> golden(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> HexFormat.of().parseHex(line.substring(line.lastIndexOf(' ') + 1)))
                .map(frame -> Arrays.copyOfRange(frame, Framing.LENGTH_BYTES, frame.length));
    }
}
