package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.NamespaceHosts.Host;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("clusters")
class NamesAndAddressesIT {

    private static final String UNREACHABLE = "no member has reached the advertised address";

    @TempDir
    private Path directory;

    private NamespaceHosts hosts;

    @BeforeAll
    static void requireTools() {
        List.of("ip", "unshare", "nsenter").forEach(ExternalTool::required);
    }

    @BeforeEach
    void createNetwork() {
        hosts = new NamespaceHosts(directory);
    }

    @AfterEach
    void removeNetwork() {
        hosts.close();
    }

    @Test
    void hostsAdvertiseTheAddressOfTheirRouteAndOnlyAnUnreachableOneWarns() throws IOException {
        Host first = hosts.add("web1", """
            ip address add 10.8.0.1/24 dev other0; ip route add default via 10.8.0.254 metric 600
            ip address add 10.9.0.1/24 dev lan0; ip route add default via 10.9.0.254 metric 100
            ip address add 10.9.0.100/24 dev lan0; ip address add 10.7.0.1/32 dev lo
            """);
        Files.write(directory.resolve("secret"), output(first.rumor("secret")));
        String options = "--secret-file ../secret --listen 0.0.0.0";
        Program seed = first.daemon(options);
        awaitLog(seed, "rumor.web1: advertising 10.9.0.1:7400\n");

        Host second = hosts.add("web2", """
            ip address add 10.8.0.2/24 dev other0; ip route add default via 10.8.0.254
            ip address add 10.9.0.2/24 dev lan0
            """);
        Program reachable = second.daemon(options + " --seeds unknown,localhost,10.9.0.1");
        awaitLog(reachable, "rumor.web2: advertising 10.9.0.2:7400\n");

        Program unreachable = hosts.add("web3", "ip address add 10.9.0.3/24 dev lan0")
                .daemon(options + " --seeds 10.9.0.1 --advertise docker0");
        awaitLog(unreachable, UNREACHABLE + " 172.17.0.1:7400 (tried by web", "connected to web2");
        assertThat(log(seed) + log(reachable)).doesNotContain(UNREACHABLE, "another cluster", "ERROR");
    }

    @Test
    void anIpv6AddressHasNoZoneAndIsNotTemporary() throws IOException {
        Program seed = hosts.add("web1", "ip address add fd00::1/64 dev lan0").daemon("--insecure --listen ::");
        awaitLog(seed, "advertising [fd00:0:0:0:0:0:0:1]:7400\n");
        Host second = hosts.add("web2", """
            echo 2 >/proc/sys/net/ipv6/conf/lan0/use_tempaddr
            ip address add fd00::2/64 dev lan0 mngtmpaddr; ip address add fc00::2/64 dev other0 nodad
            ip address show dev lan0 | grep -q temporary
            """);
        Program routed = second.daemon("--insecure --listen :: --seeds '[fd00::1]'");
        awaitLog(routed, "advertising [fd00:0:0:0:0:0:0:2]:7400\n");
        awaitLog(seed, "connected to web2");
        Program selected = second.daemon("--insecure --ephemeral --listen '[::]:7401' --advertise fd00::/64");
        awaitLog(selected, "advertising [fd00:0:0:0:0:0:0:2]:7401\n");

        Program refused = second.rumor("daemon --advertise other1");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(log(refused)).contains("no usable address on the interface other1", "fd00:0:0:0:0:0:0:2 (lan0)");
    }

    @Test
    void aRenamedHostKeepsItsNameAndItsKeys() throws IOException {
        Host host = hosts.add("before", "");
        Program before = host.daemon("");
        output(host.rumor("set colour blue"));
        output(host.shell("hostname after"));
        Program second = host.rumor("daemon");
        assertThat(second.exitCode()).isEqualTo(1);
        assertThat(log(second)).contains("default/before is in use");
        before.stop();
        assertThat(host.daemon("").outputLines().getFirst()).startsWith("rumor before ready");
        assertThat(output(host.rumor("get colour"))).containsExactly("blue");
    }

    @Test
    void aHostThatWasCalledNodeKeepsItsNameAndItsKeys() throws IOException {
        Host host = hosts.add("web1", "");
        Program old = host.daemon("--name node");
        output(host.rumor("set colour blue"));
        old.stop();
        assertThat(host.daemon("").outputLines().getFirst()).startsWith("rumor node ready");
        assertThat(output(host.rumor("get colour"))).containsExactly("blue");
    }

    private static List<String> output(Program command) {
        assertThat(command.exitCode()).as(() -> log(command)).isZero();
        return command.outputLines();
    }

    private static void awaitLog(Program daemon, String... texts) {
        await().untilAsserted(() -> assertThat(log(daemon)).contains(texts));
    }

    private static String log(Program program) {
        return String.join("\n", program.errorLines()) + "\n";
    }
}
