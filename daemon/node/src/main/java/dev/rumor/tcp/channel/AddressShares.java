package dev.rumor.tcp.channel;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/// Counts connections by remote address. When a limit is reached, the address with the most connections loses one.
/// There is no fixed limit per address, because a whole network of containers can share one address.
final class AddressShares {

    /// One IPv6 host can use all addresses of a /64 network.
    private static final int PREFIX_BYTES = 8;

    private final Map<Channel, ByteBuffer> addresses = new HashMap<>();
    private final Map<ByteBuffer, Integer> counts = new HashMap<>();

    void add(Channel channel) {
        ByteBuffer address = address(channel);
        addresses.put(channel, address);
        counts.merge(address, 1, Integer::sum);
    }

    void remove(Channel channel) {
        counts.computeIfPresent(addresses.remove(channel), (address, count) -> count == 1 ? null : count - 1);
    }

    /// The number of added connections that have the same address as this one.
    int count(Channel channel) {
        ByteBuffer known = addresses.get(channel);
        return counts.getOrDefault(known == null ? address(channel) : known, 0);
    }

    int largest() {
        return counts.isEmpty() ? 0 : Collections.max(counts.values());
    }

    private static ByteBuffer address(Channel channel) {
        byte[] bytes = channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getAddress()
                : new byte[0];
        return ByteBuffer.wrap(bytes, 0, Math.min(bytes.length, PREFIX_BYTES));
    }
}
