package dev.rumor.node;

import java.io.IOException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Lists the IP addresses of this host.
@NullMarked
final class HostInterfaces {

    /// Interfaces for local containers and virtual machines. They often have the same address on all hosts.
    private static final Pattern INTERNAL =
            Pattern.compile("(docker|podman|virbr|lxcbr|lxdbr|cni|veth|kube-|vboxnet|vmnet).*|br-[0-9a-f]{12}");

    /// `IFA_F_TEMPORARY` and `IFA_F_DEPRECATED` of Linux.
    private static final int EXPIRING_FLAGS = 0x01 | 0x20;

    /// @param isExpiring whether this is a temporary or deprecated IPv6 address
    record LocalAddress(String interfaceName, boolean isOnLoopback, InetAddress address, boolean isExpiring) {

        /// Without the IPv6 zone, which has no meaning on other hosts.
        String host() {
            return address.getHostAddress().split("%", -1)[0];
        }

        boolean isIn(InetAddress network, int prefixBits) {
            byte[] own = address.getAddress();
            byte[] other = network.getAddress();
            BigInteger difference = new BigInteger(1, own).xor(new BigInteger(1, other));
            return own.length == other.length && difference.bitLength() <= Byte.SIZE * own.length - prefixBits;
        }

        @Override
        public String toString() {
            return host() + " (" + interfaceName + ")";
        }
    }

    private HostInterfaces() {}

    /// The addresses of the running interfaces, except link-local ones. Other hosts most probably reach the first.
    static List<LocalAddress> ranked() {
        List<String> expiring = kernelTable("/proc/net/if_inet6")
                .filter(row -> (Integer.parseInt(row[4], 16) & EXPIRING_FLAGS) != 0)
                .map(row -> row[0])
                .toList();
        List<LocalAddress> all = new ArrayList<>();
        interfaces().forEach(each -> all.addAll(addressesOf(each, expiring)));
        List<String> routes = interfacesOfDefaultRoutes();
        all.sort(Comparator.comparing(LocalAddress::isOnLoopback)
                .thenComparing(each -> !routes.contains(each.interfaceName()))
                .thenComparingInt(each -> routes.indexOf(each.interfaceName()))
                .thenComparing(each -> INTERNAL.matcher(each.interfaceName()).matches())
                .thenComparing(each -> !(each.address() instanceof Inet4Address))
                .thenComparing(LocalAddress::isExpiring));
        return all;
    }

    /// Java omits an interface that has no address, so this also asks the kernel.
    static boolean exists(String name) {
        return kernelLines("/proc/net/dev").anyMatch(line -> line.strip().startsWith(name + ":"))
                || interfaces().anyMatch(each -> each.getName().equals(name));
    }

    private static Stream<NetworkInterface> interfaces() {
        try {
            return NetworkInterface.networkInterfaces().sorted(Comparator.comparingInt(NetworkInterface::getIndex));
        } catch (SocketException none) {
            return Stream.empty();
        }
    }

    private static List<LocalAddress> addressesOf(NetworkInterface device, List<String> expiring) {
        try {
            List<LocalAddress> all = new ArrayList<>();
            // Java lists the primary address last. A secondary one can be a virtual address that moves between hosts.
            for (InetAddress each : device.inetAddresses().toList().reversed()) {
                if (!each.isLinkLocalAddress()) {
                    boolean isExpiring = expiring.contains(HexFormat.of().formatHex(each.getAddress()));
                    all.add(new LocalAddress(device.getName(), device.isLoopback(), each, isExpiring));
                }
            }
            return device.isUp() ? all : List.of();
        } catch (SocketException removed) {
            return List.of();
        }
    }

    /// A default route has an empty mask. The kernel lists the route with the lowest metric first.
    private static List<String> interfacesOfDefaultRoutes() {
        Stream<String> ipv4 = kernelTable("/proc/net/route")
                .filter(row -> row.length > 7 && row[7].equals("00000000"))
                .map(row -> row[0]);
        Stream<String> ipv6 = kernelTable("/proc/net/ipv6_route")
                .filter(row -> row.length > 9 && row[1].equals("00"))
                .map(row -> row[9]);
        return Stream.concat(ipv4, ipv6).toList();
    }

    private static Stream<String[]> kernelTable(String file) {
        return kernelLines(file).map(line -> line.split("\\s+"));
    }

    /// Empty on other systems than Linux.
    static Stream<String> kernelLines(String file) {
        try {
            return Files.readAllLines(Path.of(file)).stream();
        } catch (IOException unavailable) {
            return Stream.empty();
        }
    }
}
