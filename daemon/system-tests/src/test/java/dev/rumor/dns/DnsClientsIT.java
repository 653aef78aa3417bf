package dev.rumor.dns;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import dev.rumor.acceptance.TestResources;
import dev.rumor.client.Address;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.host.NodeObserver;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Real programs ask one node, while the services change on another. They use the configurations of docs/guides/dns.md.
@Tag("discovery")
class DnsClientsIT {

    private static DaemonNode writer;
    private static DaemonNode reader;
    private static int port;

    @RegisterExtension
    private final TestResources started = new TestResources();

    @TempDir
    private Path directory;

    @BeforeAll
    static void startCluster() throws IOException {
        writer = node("web.example.org", Map.of());
        reader = node("reader", Map.of("seeds", writer.rumor().address().toString(), "http", "127.0.0.1:0"));
        port = reader.dnsAddress().orElseThrow().port();
        await().until(() -> writer.rumor().members().size() == 2);
    }

    private static DaemonNode node(String name, Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of("name", name, "listen", ReservedPorts.address(), "ephemeral", "true"));
        settings.putAll(Map.of("dns", "0", "datacenter", "East"));
        DaemonNode node = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
        node.rumor().ready().join();
        return node;
    }

    @AfterAll
    static void stopCluster() {
        reader.close();
        writer.close();
    }

    private static String dig(int serverPort, String arguments) {
        return ExternalTool.required("dig").run("", ("-r @127.0.0.1 -p " + serverPort + " " + arguments).split(" "));
    }

    @Test
    void digFollowsTheHealthOfAnInstance() throws IOException {
        ExternalTool.required("dig");
        writer.rumor()
                .register(ServiceDefinition.of("db", 5432).withCheck(CheckDefinition.ttl(Duration.ofDays(1))))
                .join();
        writer.rumor().updateCheck("service:db", CheckStatus.PASSING, "").join();
        await().until(() -> dig(port, "+short db.service.rumor").equals("127.0.0.1"));
        assertThat(dig(port, "+tcp Db.Service.East.Consul SRV"))
                .containsIgnoringWhitespaces(
                        "Db.Service.East.Consul. 0 IN SRV 1 1 5432 web.example.org.node.east.consul.")
                .containsIgnoringWhitespaces("web.example.org.node.east.consul. 0 IN A 127.0.0.1")
                .contains("flags: qr aa rd;", "EDNS: version: 0");
        assertThat(dig(port, "+short -x 127.0.0.1").lines())
                .containsExactlyInAnyOrder("reader.node.east.consul.", "web.example.org.node.east.consul.");

        writer.rumor().updateCheck("service:db", CheckStatus.CRITICAL, "").join();
        await().untilAsserted(() -> assertThat(dig(port, "db.service.rumor")).contains("NXDOMAIN", "SOA"));
        assertThat(get(reader.httpAddress().orElseThrow().port(), "/metrics"))
                .containsPattern("rumor_dns_responses_total\\{code=\"nxdomain\"} [1-9]")
                .contains("rumor_queue_entries{queue=\"dns\"}", "rumor_drops_total{reason=\"dns_overload\"}");
    }

    @Test
    void digRepeatsATruncatedQueryOverTcp() {
        ExternalTool.required("dig");
        for (int k = 1; k <= 40; k++) {
            writer.rumor()
                    .register(ServiceDefinition.of("many", k).withId("many" + k).withAddress("2001:db8::" + k))
                    .join();
        }
        await().untilAsserted(() -> assertThat(dig(port, "+bufsize=512 many.service.rumor AAAA"))
                .contains("Truncated, retrying in TCP mode", "ANSWER: 40,"));
        assertThat(dig(port, "+noedns +short many.service.rumor AAAA")).hasLineCount(3);
    }

    @Test
    void aNodeThatHasNotReachedItsClusterDoesNotDenyAService() throws IOException {
        try (DaemonNode refused = node(
                "refused",
                Map.of("cluster", "other", "seeds", writer.rumor().address().toString()))) {
            assertThat(dig(refused.dnsAddress().orElseThrow().port(), "db.service.rumor"))
                    .contains("SERVFAIL");
        }
    }

    @Test
    void aCheckCannotConnectToThePortsOfTheDaemon() {
        for (Optional<Address> own : List.of(reader.dnsAddress(), reader.httpAddress())) {
            CheckDefinition check = CheckDefinition.tcp(own.orElseThrow().toString());
            assertThatThrownBy(() -> reader.rumor()
                            .register(ServiceDefinition.of("own", 80).withCheck(check))
                            .join())
                    .hasMessageContaining("port");
        }
    }

    @Test
    void dnsmasqForwardsBothDomains() throws IOException {
        ExternalTool.required("dig");
        int forwarder = freePort();
        String local =
                "no-resolv\nno-hosts\nbind-interfaces\nlisten-address=127.0.0.1\nstop-dns-rebind\nport=" + forwarder;
        Process dnsmasq = start("dnsmasq", "--no-daemon", "-C", example("server=/rumor/") + local);
        writer.rumor()
                .register(ServiceDefinition.of("cache", 6379).withAddress("192.0.2.7"))
                .join();
        await().failFast(() -> !dnsmasq.isAlive())
                .untilAsserted(() ->
                        assertThat(dig(forwarder, "+short cache.service.rumor")).isEqualTo("192.0.2.7"));
        assertThat(dig(forwarder, "+short reader.node.consul")).isEqualTo("127.0.0.1");
        assertThat(dig(forwarder, "+short -x 192.0.2.7")).isEqualTo("cache.service.east.consul.");
        writer.rumor().deregister("cache").join();
        await().until(() -> dig(forwarder, "cache.service.rumor").contains("NXDOMAIN"));
    }

    @Test
    void haproxyFollowsTheSrvRecords() throws IOException {
        writer.rumor().register(webServer("a")).join();
        int proxy = freePort();
        String config = """
            global
                maxconn 50
            defaults
                mode http
                balance roundrobin
                timeout connect 30s
                timeout client 30s
                timeout server 30s
            frontend in
                bind 127.0.0.1:%d
                default_backend web
            """.formatted(proxy)
                + example("resolvers rumor").replace("8192\n", "8192\n    timeout resolve 100ms\n");
        Process haproxy = start("haproxy", "-db", "-f", config);
        awaitBackends(haproxy, proxy, Set.of("a"));
        writer.rumor().register(webServer("b").withAddress("127.0.0.1")).join();
        awaitBackends(haproxy, proxy, Set.of("a", "b"));
        writer.rumor().maintenance("a", true, "").join();
        awaitBackends(haproxy, proxy, Set.of("b"));
    }

    private static void awaitBackends(Process haproxy, int proxy, Set<String> expected) {
        await().failFast(() -> !haproxy.isAlive()).ignoreExceptions().untilAsserted(() -> {
            Set<String> seen = new HashSet<>();
            for (int k = 0; k < 6; k++) {
                seen.add(get(proxy, "/"));
            }
            assertThat(seen).isEqualTo(expected);
        });
    }

    private ServiceDefinition webServer(String id) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", HttpHandlers.of(200, new Headers(), id));
        server.start();
        started.add(() -> server.stop(0));
        return ServiceDefinition.of("web", server.getAddress().getPort()).withId(id);
    }

    private static String get(int httpPort, String path) throws IOException {
        try (var in = URI.create("http://127.0.0.1:" + httpPort + path).toURL().openStream()) {
            return new String(in.readAllBytes(), US_ASCII);
        }
    }

    private static String example(String firstWords) {
        String page = Checkout.read("docs/guides/dns.md");
        int start = page.indexOf(firstWords);
        return page.substring(start, page.indexOf("```", start)).replace("8600", String.valueOf(port));
    }

    private Process start(String tool, String foreground, String fileOption, String config) throws IOException {
        Path file = Files.writeString(directory.resolve(tool + ".conf"), config + "\n");
        Process process = new ProcessBuilder(
                        ExternalTool.required(tool).name(), foreground, fileOption, file.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(tool + ".log").toFile())
                .start();
        started.add(() -> {
            boolean wasAlive = process.isAlive();
            process.destroyForcibly().waitFor();
            assertThat(wasAlive)
                    .as("%s", Files.readString(directory.resolve(tool + ".log")))
                    .isTrue();
        });
        return process;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
