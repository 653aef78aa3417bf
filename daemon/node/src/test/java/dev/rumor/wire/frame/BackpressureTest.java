package dev.rumor.wire.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackpressureTest {

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private long level;
    private final Backpressure backpressure = new Backpressure(() -> level, 100, tasks::add);
    private final Framing.Decoder decoder = new Framing.Decoder(16, backpressure);
    private final EmbeddedChannel one = new EmbeddedChannel(decoder);
    private final EmbeddedChannel other = new EmbeddedChannel(new Framing.Decoder(16, backpressure));

    @AfterEach
    void release() {
        Stream.of(one, other).forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void allConnectionsPauseAboveTheLimitAndResumeAtHalfOfIt() {
        setLevel(100);
        receive(one, 1);
        assertThat(readFrame(one)).isEqualTo(1);

        assertThat(setLevel(101)).as("pauses").isTrue();
        assertThat(setLevel(150)).as("is already paused").isFalse();
        receive(one, 2, 3);
        receive(other, 4);
        setLevel(51);
        assertThat(tasks).isEmpty();
        assertThat(readFrame(one)).isZero();
        assertThat(readFrame(other)).isZero();
        assertThat(isReading(one)).isFalse();

        setLevel(50);
        runNextTask();
        assertThat(readFrame(one)).isEqualTo(2);
        assertThat(readFrame(one)).isEqualTo(3);
        assertThat(readFrame(other)).isEqualTo(4);
        assertThat(isReading(one)).isTrue();
    }

    @Test
    void connectionsCanPauseAgainWhileTheyResume() {
        setLevel(101);
        receive(one, 1);
        receive(other, 2);
        setLevel(0);
        setLevel(101);
        runNextTask();
        assertThat(readFrame(one)).isZero();
        setLevel(0);
        runNextTask();
        assertThat(readFrame(one)).isEqualTo(1);
        assertThat(readFrame(other)).isEqualTo(2);
    }

    @Test
    void aPausedDecoderRemainsPausedWhenConnectionsResume() {
        setLevel(101);
        receive(one, 1);
        decoder.pause();
        setLevel(0);
        runNextTask();
        assertThat(readFrame(one)).isZero();
        assertThat(isReading(one)).isFalse();
        decoder.resume();
        assertThat(readFrame(one)).isEqualTo(1);
        assertThat(isReading(one)).isTrue();
    }

    @Test
    void aResumedDecoderWaitsUntilConnectionsResume() {
        receive(one, 1);
        decoder.pause();
        receive(one, 2);
        setLevel(101);
        decoder.resume();
        assertThat(readFrame(one)).isEqualTo(1);
        assertThat(readFrame(one)).isZero();
        setLevel(0);
        runNextTask();
        assertThat(readFrame(one)).isEqualTo(2);
    }

    @Test
    void aClosedConnectionDoesNotDelayTheOthers() {
        setLevel(101);
        receive(one, 1);
        receive(other, 2);
        one.close();
        setLevel(0);
        runNextTask();
        assertThat(readFrame(other)).isEqualTo(2);
    }

    private boolean setLevel(long bytes) {
        level = bytes;
        return backpressure.update();
    }

    private void runNextTask() {
        tasks.remove().run();
    }

    private static boolean isReading(EmbeddedChannel channel) {
        return channel.config().isAutoRead();
    }

    /// Writes frames of one byte each to the channel.
    private static void receive(EmbeddedChannel channel, int... bytes) {
        ByteBuf frames = Unpooled.buffer();
        for (int each : bytes) {
            frames.writeInt(1).writeByte(each);
        }
        channel.writeInbound(frames);
    }

    /// Returns the content of the next decoded frame, or 0 if no frame was decoded.
    private static int readFrame(EmbeddedChannel channel) {
        ByteBuf frame = channel.readInbound();
        if (frame == null) {
            return 0;
        }
        int content = frame.readByte();
        frame.release();
        return content;
    }
}
