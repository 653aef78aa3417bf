package dev.rumor.services.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.CheckDefinition;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The policy only compares addresses, so these tests resolve no names and open no connections.
class TargetPolicyTest {

    private final TargetPolicy policy =
            new TargetPolicy(List.of(IpNetwork.parse("198.51.100.0/25"), IpNetwork.parse("2001:db8:1::/48")), false);

    TargetPolicyTest() {
        policy.declareOwnPort(new InetSocketAddress("127.0.0.1", 1));
        policy.declareOwnPort(new InetSocketAddress(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:1", "0.0.0.0:1", "[::]:1", "[::ffff:127.0.0.1]:1", "127.0.0.9:2", "[::1]:2"})
    void theOwnPortsAreForbidden(String target) {
        assertThatThrownBy(() -> policy.verify(CheckDefinition.tcp(target))).hasMessageContaining("the daemon itself");
    }

    @ParameterizedTest
    @ValueSource(strings = {"198.51.100.128", "[2001:db8:2::1]", "localhost@203.0.113.7:80"})
    void otherNetworksAreForbidden(String host) {
        assertThatThrownBy(() -> policy.verify(CheckDefinition.http("http://" + host + "/")))
                .hasMessageContaining("--check-networks");
    }

    @Test
    void theProposedOptionKeepsTheAllowedNetworks() {
        assertThatThrownBy(() -> policy.verify(CheckDefinition.tcp("203.0.113.7:80")))
                .hasMessageEndingWith("--check-networks 198.51.100.0/25,2001:db8:1:0:0:0:0:0/48,203.0.113.7/32");
    }

    @ParameterizedTest
    @CsvSource({
        "172.18.17.5, 172.18.16.0/20",
        "10.1.2.3, 10.1.2.3/32",
        "203.0.113.7, 203.0.113.7/32",
        "fd00::5, fd00::/64"
    })
    void onlyAnAttachedPrivateNetworkIsProposedAsAWhole(String address, String proposed) {
        List<IpNetwork> attached = Stream.of("172.18.0.1/16", "172.18.16.2/20", "203.0.113.1/24", "fd00::1/64")
                .map(IpNetwork::parse)
                .toList();
        assertThat(IpNetwork.around(InetAddress.ofLiteral(address), attached)).isEqualTo(IpNetwork.parse(proposed));
    }

    @Test
    void onlyTheAllowedAddressesOfANameAreUsed() {
        List<InetAddress> resolved = Stream.of("203.0.113.7", "198.51.100.127", "2001:db8:1::1", "127.0.0.2")
                .map(InetAddress::ofLiteral)
                .toList();

        assertThat(policy.allowed(resolved, 1))
                .map(InetSocketAddress::getAddress)
                .isEqualTo(resolved.subList(1, 4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10/8", "10.0.0.0/33", "10.0.0.0/", "::/129", "host/8", "300.0.0.0/8"})
    void anInvalidNetworkIsNamed(String text) {
        assertThatThrownBy(() -> IpNetwork.parse(text)).hasMessageContaining("not '" + text + "'");
    }
}
