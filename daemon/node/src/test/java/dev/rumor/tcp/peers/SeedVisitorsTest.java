package dev.rumor.tcp.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.tcp.channel.ConnectionLimits;
import dev.rumor.wire.frame.NoBackpressure;
import io.netty.channel.embedded.EmbeddedChannel;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SeedVisitorsTest {

    private final DropCounter drops = new DropCounter(new RateLimitedLog(message -> {}, System::nanoTime));
    private final ConnectionLimits limits = new ConnectionLimits(4, 1 << 20, drops);
    private long now;
    private final SeedVisitors visitors = new SeedVisitors(2, () -> now);
    private final PeerConnection first = admitted();
    private final PeerConnection second = admitted();

    @Test
    void aVisitIsNotInterrupted() {
        now += SeedVisitors.VISIT.toNanos() - 1;
        assertThat(visitors.admit(connection())).isFalse();
        assertThat(first.channel.isOpen() && second.channel.isOpen()).isTrue();
    }

    @Test
    void aVisitorThatLeavesFreesItsPlace() {
        visitors.remove(first);
        assertThat(visitors.admit(connection())).isTrue();
        assertThat(visitors.admit(connection())).isFalse();
    }

    @Test
    void theQuietestVisitorThatStaysIsReplaced() {
        now += SeedVisitors.VISIT.toNanos();
        first.limits().frameReceived();
        assertThat(visitors.admit(connection())).isTrue();
        assertThat(first.channel.isOpen()).isTrue();
        assertThat(second.channel.isOpen()).isFalse();
        assertThat(drops.count(DropReason.TOO_MANY_PEERS)).isEqualTo(1);
    }

    private PeerConnection admitted() {
        PeerConnection connection = connection();
        assertThat(visitors.admit(connection)).isTrue();
        return connection;
    }

    private PeerConnection connection() {
        return new PeerConnection(1, new EmbeddedChannel(), null, limits, NoBackpressure.unlimited());
    }
}
