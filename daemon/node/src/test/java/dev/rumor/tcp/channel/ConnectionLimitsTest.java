package dev.rumor.tcp.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.net.RateLimitedLog;
import io.netty.buffer.Unpooled;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConnectionLimitsTest {

    private static final int KIB = 1 << 10;

    private final DropCounter drops = new DropCounter(new RateLimitedLog(message -> {}, System::nanoTime));
    private final ConnectionLimits limits = new ConnectionLimits(3, 1_000 * KIB, drops);
    private final List<EmbeddedChannel> channels = new ArrayList<>();
    private final List<String> closeReasons = new ArrayList<>();

    @AfterEach
    void closeAll() {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void aConnectionThatSendsAFrameByteByByteIsClosedAfter15Seconds() {
        ConnectionLimits.LimitedConnection slow = add();
        for (int second = 0; second < 15; second++) {
            assertThat(channels.getFirst().isOpen()).isTrue();
            slow.setIncompleteFrame(1 + second, KIB);
            advanceTime(1);
        }
        assertThat(channels.getFirst().isOpen()).isFalse();
        assertThat(drops.count(DropReason.SLOW_FRAME)).isEqualTo(1);
        assertThat(closeReasons).singleElement().asString().contains("65536 bytes within 15 s");
        assertThat(limits.bufferedBytes()).isZero();
    }

    @Test
    void aLargeFrameOnASlowConnectionIsAccepted() {
        ConnectionLimits.LimitedConnection slow = add();
        for (int k = 1; k <= 30; k++) {
            slow.setIncompleteFrame(
                    k * ConnectionLimits.MIN_PROGRESS_BYTES / 2, k * ConnectionLimits.MIN_PROGRESS_BYTES / 2);
            advanceTime(ConnectionLimits.PROGRESS_SECONDS / 3);
        }
        assertThat(channels.getFirst().isOpen()).isTrue();
        slow.frameReceived();
        slow.setIncompleteFrame(0, 0);
        advanceTime(2 * ConnectionLimits.PROGRESS_SECONDS);
        assertThat(channels.getFirst().isOpen()).isTrue();
    }

    @Test
    void consecutiveFramesThatAreEachCompletedInTimeAreNotSlow() {
        ConnectionLimits.LimitedConnection busy = add();
        for (int k = 0; k < 10; k++) {
            busy.frameReceived();
            busy.setIncompleteFrame(10, KIB);
            advanceTime(ConnectionLimits.PROGRESS_SECONDS / 2);
        }
        assertThat(channels.getFirst().isOpen()).isTrue();
    }

    @Test
    void aConnectionThatClosesDuringAFrameIsNotCountedAsSlow() {
        add().setIncompleteFrame(10, KIB);
        channels.getFirst().close();
        advanceTime(ConnectionLimits.PROGRESS_SECONDS);
        assertThat(drops.count(DropReason.SLOW_FRAME)).isZero();
        assertThat(limits.bufferedBytes()).isZero();
    }

    @Test
    void theConnectionThatHasUsedMemoryForLongestIsClosedAtTheLimit() {
        ConnectionLimits.LimitedConnection first = add();
        ConnectionLimits.LimitedConnection second = add();
        ConnectionLimits.LimitedConnection third = add();
        second.setIncompleteFrame(500 * KIB, 500 * KIB);
        first.setIncompleteFrame(400 * KIB, 400 * KIB);
        assertThat(limits.bufferedBytes()).isEqualTo(900 * KIB);
        third.setIncompleteFrame(200 * KIB, 200 * KIB);
        assertThat(channels).extracting(EmbeddedChannel::isOpen).containsExactly(true, false, true);
        assertThat(limits.bufferedBytes()).isEqualTo(600 * KIB);
        assertThat(drops.count(DropReason.MEMORY_LIMIT)).isEqualTo(1);
    }

    @Test
    void unsentDataCountsTowardsTheMemoryLimit() {
        ConnectionLimits.LimitedConnection connection = add();
        connection.bytesWritten(100 * KIB);
        assertThat(limits.bufferedBytes()).as("the channel is writable").isZero();
        EmbeddedChannel channel = channels.getFirst();
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1, 2));
        channel.write(Unpooled.wrappedBuffer(new byte[100]));
        connection.bytesWritten(100 * KIB);
        assertThat(limits.bufferedBytes()).isGreaterThanOrEqualTo(100 * KIB);
        connection.bytesSent();
        assertThat(limits.bufferedBytes()).isZero();
    }

    @Test
    void aConnectionWithoutRequestsIsReplacedFirst() {
        add().frameReceived();
        ConnectionLimits.LimitedConnection silent = add();
        assertThat(limits.isFull()).isFalse();
        add();
        assertThat(limits.isFull()).isTrue();
        assertThat(limits.longestIdle()).containsSame(silent);
        silent.close(DropReason.IDLE_CLIENT, "a new client connected");
        assertThat(limits.isFull()).isFalse();
        assertThat(closeReasons).containsExactly("a new client connected");
    }

    @Test
    void aRecentlyActiveConnectionIsNotReplaced() {
        add().frameReceived();
        assertThat(limits.longestIdle()).isEmpty();
    }

    @Test
    void aBusyConnectionPausesWhileOthersAreRead() {
        ConnectionLimits.LimitedConnection busy = add();
        int frames = 0;
        while (!busy.hasReachedFrameLimit()) {
            busy.frameReceived();
            frames++;
        }
        assertThat(frames).isEqualTo(4_096);
        List<String> resumed = new ArrayList<>();
        busy.resetFrameCount(() -> resumed.add("resumed"));
        assertThat(resumed).isEmpty();
        advanceTime(0);
        assertThat(resumed).hasSize(1);
        assertThat(busy.hasReachedFrameLimit()).isFalse();
    }

    @Test
    void aConnectionWithFewSlowFramesPausesToo() {
        ConnectionLimits.LimitedConnection slow = add();
        long half = ConnectionLimits.MAX_TIME_PER_ITERATION.toNanos() / 2;
        List<String> resumed = new ArrayList<>();
        slow.frameProcessed(half);
        slow.resetFrameCount(() -> resumed.add("too early"));
        slow.frameProcessed(half);
        assertThat(slow.hasReachedFrameLimit()).isFalse();
        slow.frameProcessed(half);
        assertThat(slow.hasReachedFrameLimit()).isTrue();
        slow.resetFrameCount(() -> resumed.add("resumed"));
        advanceTime(0);
        assertThat(resumed).containsExactly("resumed");
        assertThat(slow.hasReachedFrameLimit()).isFalse();
    }

    private ConnectionLimits.LimitedConnection add() {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        channels.add(channel);
        return limits.add(channel, closeReasons::add);
    }

    private void advanceTime(int seconds) {
        for (EmbeddedChannel each : channels) {
            each.advanceTimeBy(seconds, TimeUnit.SECONDS);
            each.runScheduledPendingTasks();
            each.runPendingTasks();
        }
    }
}
