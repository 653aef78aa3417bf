package dev.rumor.services.registry;

import dev.rumor.api.NodeException;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ErrorCode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides to which addresses a check may connect, and whether it may run a script. Any thread can use it.
public final class TargetPolicy {

    public static final String SCRIPTS_DISABLED = "script checks are disabled; enable them with --check-scripts";

    private static final String OPTION = "--check-networks ";

    private final boolean allowsScripts;
    private final List<IpNetwork> networks;
    private final List<InetSocketAddress> ownPorts = new CopyOnWriteArrayList<>();

    /// @param networks allowed in addition to the addresses of this host
    public TargetPolicy(List<IpNetwork> networks, boolean allowsScripts) {
        this.networks = networks;
        this.allowsScripts = allowsScripts;
    }

    public boolean allowsScripts() {
        return allowsScripts;
    }

    public void declareOwnPort(InetSocketAddress bound) {
        ownPorts.add(bound);
    }

    /// Refuses a forbidden target early if that needs no name resolution.
    ///
    /// @throws NodeException if the target is forbidden
    public void verify(CheckDefinition check) {
        if (check.kind() == CheckDefinition.Kind.SCRIPT && !allowsScripts) {
            throw new NodeException(ErrorCode.DENIED, SCRIPTS_DISABLED);
        }
        check.endpoint()
                .ifPresent(target -> withoutResolver(target.getHostString())
                        .ifPresent(addresses -> allowed(addresses, target.getPort())));
    }

    /// The addresses of a literal or of `localhost`.
    public static Optional<List<InetAddress>> withoutResolver(String host) {
        return host.equalsIgnoreCase("localhost")
                ? Optional.of(List.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("::1")))
                : IpNetwork.literal(host).map(List::of);
    }

    /// Returns the allowed ones among the addresses of a host. The check must connect to exactly these, because a
    /// second resolution can have another result.
    ///
    /// @throws NodeException if there is none, or if one is a port of this daemon
    public List<InetSocketAddress> allowed(List<InetAddress> resolved, int port) {
        List<InetSocketAddress> allowed = new ArrayList<>();
        for (InetAddress each : resolved) {
            // The system would choose the destination for a wildcard address.
            InetAddress address = each.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : each;
            boolean isLocal = isOfThisHost(address);
            if (isLocal && isOwnPort(address, port)) {
                throw new NodeException(
                        ErrorCode.DENIED, "a check must not connect to a port of the daemon itself: " + port);
            }
            if (isLocal || networks.stream().anyMatch(network -> network.contains(address))) {
                allowed.add(new InetSocketAddress(address, port));
            }
        }
        if (allowed.isEmpty()) {
            throw new NodeException(
                    ErrorCode.DENIED,
                    "a check must not connect to " + resolved.getFirst().getHostAddress()
                            + ", which is not an address of this host; allow it with "
                            + option(Stream.concat(networks.stream(), networkFor(resolved).stream())
                                    .toList()));
        }
        return allowed;
    }

    /// The network that the operator must allow for a check of a host with these addresses; empty for this host.
    public static Optional<IpNetwork> networkFor(List<InetAddress> resolved) {
        return resolved.stream().anyMatch(each -> each.isAnyLocalAddress() || isOfThisHost(each))
                ? Optional.empty()
                : Optional.of(IpNetwork.around(resolved.getFirst(), attachedNetworks()));
    }

    /// The option of the daemon that allows these networks.
    public static String option(List<IpNetwork> networks) {
        return networks.stream().map(IpNetwork::toString).distinct().collect(Collectors.joining(",", OPTION, ""));
    }

    private static List<IpNetwork> attachedNetworks() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(each -> each.getInterfaceAddresses().stream())
                    .map(each -> new IpNetwork(each.getAddress(), each.getNetworkPrefixLength()))
                    .toList();
        } catch (SocketException e) {
            return List.of(); // the single address is a correct proposal too
        }
    }

    private boolean isOwnPort(InetAddress address, int port) {
        return ownPorts.stream()
                .filter(own -> own.getPort() == port)
                .map(InetSocketAddress::getAddress)
                .anyMatch(bound -> bound == null || bound.isAnyLocalAddress() || bound.equals(address));
    }

    static boolean isOfThisHost(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            throw new NodeException(ErrorCode.NOT_READY, "cannot list the addresses of this host: " + e.getMessage());
        }
    }
}
