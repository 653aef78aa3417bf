package dev.rumor.node;

import dev.rumor.client.Address;
import dev.rumor.node.HostInterfaces.LocalAddress;
import dev.rumor.tcp.peers.Ipv6Zones;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the addresses that a node advertises. Settings are parsed before the log is configured, so this
/// class must not load Netty, which would print its debug messages.
@NullMarked
final class HostAddresses {

    private static final Pattern NETWORK = Pattern.compile("\\[?([0-9A-Fa-f:.]+)]?/([0-9]{1,3})]?(?::([0-9]{1,5}))?");

    /// A node must also start while the name server does not answer.
    private static final int LOOKUP_SECONDS = 2;

    private HostAddresses() {}

    /// Parses the value of `--advertise`, and replaces an interface or a network by an address of this host. The
    /// default port is 0.
    ///
    /// @throws IllegalArgumentException with a sentence for the user
    static Address parseAdvertised(String text) {
        if (text.contains("/")) {
            return inNetwork(text);
        }
        Address address = Address.parse(text, 0);
        String name = address.host();
        if (!HostInterfaces.exists(name) || name.equals(HostName.asNodeName())) {
            return Ipv6Zones.remove(address);
        }
        String host = find(each -> each.interfaceName().equals(name), "on the interface " + name);
        return new Address(host, address.port());
    }

    private static Address inNetwork(String text) {
        Matcher parts = NETWORK.matcher(text);
        InetAddress base = parts.matches() ? parseLiteral(parts.group(1)) : null;
        if (base == null || Integer.parseInt(parts.group(2)) > Byte.SIZE * base.getAddress().length) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a network: use ADDRESS/BITS, as in 10.0.0.0/8 or fd00::/64");
        }
        int bits = Integer.parseInt(parts.group(2));
        String host = find(each -> each.isIn(base, bits), "in the network " + text);
        return new Address(host, parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
    }

    private static @Nullable InetAddress parseLiteral(String text) {
        try {
            // Java would read 10.1 as 10.0.0.1.
            return text.contains(":") || text.split("\\.").length == 4 ? InetAddress.ofLiteral(text) : null;
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }

    private static String find(Predicate<LocalAddress> condition, String place) {
        List<LocalAddress> all = HostInterfaces.ranked();
        return all.stream()
                .filter(condition)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("this host has no usable address " + place + "; it has " + all))
                .host();
    }

    /// The addresses that other nodes use to connect to a node without `--advertise`.
    ///
    /// A node that listens on all addresses of the host advertises one IP address and the host name. The IP
    /// address works on hosts that cannot resolve the name. The name still works when the IP address changes,
    /// for example when a container reconnects to its network.
    ///
    /// @param listen the address in the settings
    /// @param bound the address on which the node listens
    static List<Address> advertised(Address listen, InetSocketAddress bound, List<Address> seeds) {
        int port = bound.getPort();
        if (!bound.getAddress().isAnyLocalAddress()) {
            return List.of(Ipv6Zones.remove(new Address(listen.host(), port)));
        }
        List<LocalAddress> all = HostInterfaces.ranked();
        String host = sourcesTowards(seeds)
                .flatMap(source -> all.stream().filter(each -> each.address().equals(source)))
                .findFirst()
                .map(source -> source.isExpiring() ? lastingReplacement(source, all) : source)
                .or(() -> all.stream().findFirst())
                .map(LocalAddress::host)
                .orElse(InetAddress.getLoopbackAddress().getHostAddress());
        List<Address> addresses = new ArrayList<>(List.of(new Address(host, port)));
        HostName.ifResolvable()
                .filter(name -> !name.equals("localhost"))
                .ifPresent(name -> addresses.add(new Address(name, port)));
        return addresses;
    }

    /// The system prefers a temporary IPv6 address as the source, but deletes it after some days (RFC 8981).
    private static LocalAddress lastingReplacement(LocalAddress source, List<LocalAddress> all) {
        return all.stream()
                .filter(each -> !each.isExpiring() && each.isIn(source.address(), 64))
                .findFirst()
                .orElse(source);
    }

    /// The addresses from which this host connects to the seeds, without loopback addresses.
    private static Stream<InetAddress> sourcesTowards(List<Address> seeds) {
        List<CompletableFuture<List<InetAddress>>> lookups = seeds.stream()
                .map(seed -> CompletableFuture.supplyAsync(() -> resolve(seed), HostAddresses::runInBackground)
                        .completeOnTimeout(List.of(), LOOKUP_SECONDS, TimeUnit.SECONDS))
                .toList();
        return lookups.stream()
                .flatMap(lookup -> lookup.join().stream())
                .flatMap(seed -> sourceTowards(seed).stream())
                .filter(source -> !source.isLoopbackAddress());
    }

    /// A lookup would block the carrier of a virtual thread.
    private static void runInBackground(Runnable lookup) {
        Thread.ofPlatform().daemon().name("rumor-lookup").start(lookup);
    }

    /// Connecting a UDP socket only reads the routing table, and sends nothing.
    private static Optional<InetAddress> sourceTowards(InetAddress target) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(target, Address.DEFAULT_PORT));
            return Optional.of(socket.getLocalAddress());
        } catch (IOException noRoute) {
            return Optional.empty();
        }
    }

    private static List<InetAddress> resolve(Address address) {
        try {
            return List.of(InetAddress.getAllByName(address.host()));
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    /// Whether other hosts may be able to connect to this address. False if the host name cannot be resolved.
    static boolean isReachable(Address address) {
        List<InetAddress> all = resolve(address);
        return !all.isEmpty() && !all.getFirst().isLoopbackAddress();
    }
}
