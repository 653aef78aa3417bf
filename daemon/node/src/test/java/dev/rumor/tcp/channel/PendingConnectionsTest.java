package dev.rumor.tcp.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.wire.peers.FrameGenerator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PendingConnectionsTest {

    private final DropCounter drops = new DropCounter(new RateLimitedLog(message -> {}, System::nanoTime));

    @Test
    void aConnectionWithoutHandshakeIsClosedAfterFiveSeconds() {
        EmbeddedChannel channel = channelWithFrozenTime();
        new PendingConnections(1, drops).add(channel);
        advanceTime(channel, 4_999);
        assertThat(channel.isOpen()).isTrue();
        advanceTime(channel, 1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aConnectionWithHandshakeStaysOpen() {
        EmbeddedChannel channel = channelWithFrozenTime();
        PendingConnections pending = new PendingConnections(1, drops);
        pending.add(channel);
        pending.remove(channel);
        advanceTime(channel, 60_000);
        assertThat(channel.isOpen()).isTrue();
        channel.close();
    }

    @Test
    void theNewestConnectionReplacesTheOldest() {
        PendingConnections pending = new PendingConnections(2, drops);
        EmbeddedChannel first = channelWithFrozenTime();
        EmbeddedChannel second = channelWithFrozenTime();
        EmbeddedChannel third = channelWithFrozenTime();
        pending.add(first);
        pending.add(second);
        pending.add(third);
        assertThat(first.isOpen()).isFalse();
        assertThat(second.isOpen() && third.isOpen()).isTrue();
        assertThat(pending.size()).isEqualTo(2);
        second.close();
        assertThat(pending.size()).isEqualTo(1);
        third.close();
    }

    @Test
    void theConnectionThatHasBeenSilentForLongestIsReplacedFirst() {
        PendingConnections pending = new PendingConnections(2, drops);
        EmbeddedChannel active = channelWithFrozenTime();
        EmbeddedChannel silent = channelWithFrozenTime();
        pending.add(active);
        pending.add(silent);
        pending.dataReceived(active);
        pending.add(channelWithFrozenTime());
        assertThat(silent.isOpen()).isFalse();
        assertThat(active.isOpen()).isTrue();
        assertThat(drops.count(DropReason.TOO_MANY_HANDSHAKES)).isEqualTo(1);
        active.close();
    }

    @Test
    void aHandshakeThatHasCostCpuTimeIsReplacedLast() {
        PendingConnections pending = new PendingConnections(2, drops);
        EmbeddedChannel begun = channelWithFrozenTime();
        EmbeddedChannel waiting = channelWithFrozenTime();
        pending.add(begun);
        pending.add(waiting);
        CompletableFuture.runAsync(() -> {}, HandshakeThread.ofAccepted(begun)).join();
        pending.add(channelWithFrozenTime());
        assertThat(waiting.isOpen()).isFalse();
        assertThat(begun.isOpen()).isTrue();
        begun.close();
    }

    @Test
    void aHandshakeThatHasCostCpuTimeHasTwentySeconds() {
        EmbeddedChannel channel = channelWithFrozenTime();
        new PendingConnections(1, drops).add(channel);
        CompletableFuture.runAsync(() -> {}, HandshakeThread.ofAccepted(channel))
                .join();
        advanceTime(channel, 5_000);
        advanceTime(channel, 14_999);
        assertThat(channel.isOpen()).isTrue();
        advanceTime(channel, 1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void anAuthenticatedPeerHasTwentySecondsForItsHello(@TempDir Path directory) throws IOException {
        EmbeddedChannel channel = new TlsPipe(FrameGenerator.forPeers(1), directory).receiver;
        new PendingConnections(1, drops).add(channel);
        advanceTime(channel, 5_000);
        advanceTime(channel, 14_999);
        assertThat(channel.isOpen()).isTrue();
        advanceTime(channel, 1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aTimeoutSendsNoTlsAlert(@TempDir Path directory) throws IOException {
        EmbeddedChannel channel = channelWithFrozenTime();
        AuthenticationHandler.addTo(channel, TlsPipe.securityWithSecret(directory), false, Runnable::run);
        assertThat(channel.releaseOutbound()).as("the client hello").isTrue();
        new PendingConnections(1, drops).add(channel);
        advanceTime(channel, 5_000);
        assertThat(channel.isOpen()).isFalse();
        assertThat(channel.outboundMessages()).isEmpty();
    }

    private static EmbeddedChannel channelWithFrozenTime() {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        return channel;
    }

    private static void advanceTime(EmbeddedChannel channel, long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }
}
