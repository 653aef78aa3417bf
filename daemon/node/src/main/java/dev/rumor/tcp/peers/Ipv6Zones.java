package dev.rumor.tcp.peers;

import dev.rumor.client.Address;
import java.net.InetAddress;
import org.jspecify.annotations.NullMarked;

/// The zone of an IPv6 address, as in `fd00::1%eth0`, names an interface that other hosts may not have.
@NullMarked
public final class Ipv6Zones {

    private Ipv6Zones() {}

    /// A link-local address keeps its zone, because it does not work without one.
    public static Address remove(Address address) {
        String host = address.host().split("%", -1)[0];
        boolean isKept =
                host.equals(address.host()) || InetAddress.ofLiteral(host).isLinkLocalAddress();
        return isKept ? address : new Address(host, address.port());
    }
}
