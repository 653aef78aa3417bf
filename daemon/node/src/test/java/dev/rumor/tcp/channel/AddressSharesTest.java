package dev.rumor.tcp.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.net.RateLimitedLog;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/// One address cannot use all connections of a node.
class AddressSharesTest {

    private final DropCounter drops = new DropCounter(new RateLimitedLog(message -> {}, System::nanoTime));

    private static Channel from(String host) {
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(host, 1);
            }
        };
        channel.freezeTime();
        return channel;
    }

    @Test
    void aFloodOfHandshakesReplacesOnlyItsOwn() {
        PendingConnections pending = new PendingConnections(4, drops);
        Channel member = from("10.0.0.1");
        pending.add(member);
        for (int k = 0; k < 20; k++) {
            pending.add(from("2001:db8::" + k));
        }
        assertThat(member.isOpen()).isTrue();
        assertThat(pending.size()).isEqualTo(4);
    }

    @Test
    void anotherAddressReplacesTheLongestIdleConnectionOfTheLargestShare() {
        ConnectionLimits limits = new ConnectionLimits(3, 1 << 20, drops);
        Channel other = from("10.0.0.1");
        Channel active = from("10.0.0.9");
        Channel idle = from("10.0.0.9");
        limits.add(other, why -> {});
        limits.add(active, why -> {}).frameReceived();
        limits.add(idle, why -> {});

        limits.makeRoomFor(from("10.0.0.9"));
        assertThat(limits.isFull()).isTrue();
        limits.makeRoomFor(from("10.0.0.2"));
        assertThat(List.of(other, active, idle)).extracting(Channel::isOpen).containsExactly(true, true, false);
        assertThat(drops.count(DropReason.ADDRESS_LIMIT)).isEqualTo(1);
    }
}
