package dev.rumor.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rumor.api.Catalog;
import dev.rumor.client.Address;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.TaggedAddress;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

class HostNamesTest {

    private static final String WEB = "web.service.rumor";
    private static final Duration ENDLESS = Duration.ofHours(1);

    private final Map<String, String> upstream =
            new ConcurrentHashMap<>(Map.of("a.example", "192.0.2.7 2001:db8::7", "b", "192.0.2.8", "gone", ""));
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final AtomicLong clock = new AtomicLong();
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private Duration patience = ENDLESS;
    private String listen = "127.0.0.1";
    private DnsServer server;

    @AfterEach
    void stop() {
        gate.complete(null);
        if (server != null) {
            server.close();
        }
    }

    private static List<InetAddress> parse(String text) {
        return Stream.of(text.split(" "))
                .filter(each -> !each.isEmpty())
                .map(InetAddress::ofLiteral)
                .toList();
    }

    private List<InetAddress> resolve(String name, String ownAddress) throws IOException {
        asked.add(name);
        gate.join();
        return parse(Optional.ofNullable(upstream.get(name)).orElseThrow(() -> new IOException("no response")));
    }

    private void serve(String addresses) throws IOException {
        serve(Stream.of(addresses.split(" ")).map(each -> SampleCatalog.at("web", each)));
    }

    private void serve(Stream<ServiceDefinition> instances) throws IOException {
        CatalogMember member = SampleCatalog.member("n1", "b");
        Catalog catalog = SampleCatalog.of(
                List.of(member),
                instances.map(each -> SampleCatalog.passing(member, each)).toList());
        HostCache hosts = new HostCache(
                this::resolve, new HostCache.Patience(patience, patience), clock::get, NOPLogger.NOP_LOGGER);
        server = new DnsServer(new Address(listen, 0), "dc1", Optional.empty(), hosts, NOPLogger.NOP_LOGGER);
        server.serve(() -> Optional.of(catalog));
    }

    /// The sorted data of the answers, or else the response code.
    private String ask(String name, String type) throws IOException {
        DnsTestClient.Response response = DnsTestClient.udp(server.address(), DnsTestClient.query(name, type, 1232));
        return response.answers().isEmpty()
                ? response.code()
                : response.answers().stream()
                        .map(each -> each.split(" ", 3)[2])
                        .sorted()
                        .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        A.example.                     | 192.0.2.7                     | 2001:db8::7
        a.example b 192.0.2.1          | 192.0.2.1 192.0.2.7 192.0.2.8 | 2001:db8::7
        192.0.2.8 b                    | 192.0.2.8                     | NOERROR
        192.0.2.1 dead gone            | 192.0.2.1                     | NOERROR
        dead gone                      | SERVFAIL                      | SERVFAIL
        gone                           | gone.                         | gone.
        n1.node.consul 192.0.2.1       | 192.0.2.1 192.0.2.8           | NOERROR
        web.service.consul b           | 192.0.2.8                     | NOERROR
        """)
    void theFirstQueryGetsTheAddressesOfAllInstances(String instances, String ipv4, String ipv6) throws IOException {
        serve(instances);
        assertThat(ask(WEB, "A")).isEqualTo(ipv4);
        assertThat(ask(WEB, "AAAA")).isEqualTo(ipv6);
        assertThat(asked).doesNotHaveDuplicates().noneMatch(each -> each.endsWith("consul"));
    }

    @Test
    void onlyRecentTargetsOfOtherDomainsAreAnswered() throws IOException {
        serve("a.example");
        assertThat(DnsTestClient.tcp(server.address(), DnsTestClient.query(WEB, "SRV", 0))
                        .additionals())
                .containsExactly("a.example. A 192.0.2.7", "a.example. AAAA 2001:db8::7");
        assertThat(ask("a.example", "A")).isEqualTo("192.0.2.7");
        assertThat(ask("other.example", "A")).isEqualTo("SERVFAIL");
        clock.addAndGet(HostCache.RECENT.toNanos());
        assertThat(ask("a.example", "A")).isEqualTo("SERVFAIL");
        assertThat(asked).containsExactly("a.example");
    }

    @Test
    void addressesSurviveAnOutageButNotTheirRemoval() throws Exception {
        serve("b");
        assertThat(askWithLookup()).isEqualTo("192.0.2.8");
        upstream.remove("b");
        clock.addAndGet(ENDLESS.toNanos());
        assertThat(askWithLookup()).isEqualTo("192.0.2.8");
        upstream.put("b", "192.0.2.9");
        clock.addAndGet(ENDLESS.toNanos());
        assertThat(askWithLookup()).isEqualTo("192.0.2.9");
        upstream.put("b", "");
        clock.addAndGet(HostCache.REFRESH.toNanos());
        await().until(() -> ask(WEB, "A").equals("b."));
    }

    /// Only the answer to a query that has waited shows that its lookup has ended.
    private String askWithLookup() throws Exception {
        gate = new CompletableFuture<>();
        int before = asked.size();
        FutureTask<String> answer = new FutureTask<>(() -> ask(WEB, "A"));
        Thread.startVirtualThread(answer);
        await().until(() -> asked.size() > before);
        ask("unknown.rumor", "A"); // the loop has now deferred the first query
        gate.complete(null);
        return answer.get();
    }

    @Test
    void aWaitingQueryDoesNotDelayTheNextOne() throws IOException {
        gate = new CompletableFuture<>();
        serve("b");
        byte[] next = DnsTestClient.query("unknown.rumor", "A", 0);
        assertThat(DnsTestClient.udp(server.address(), DnsTestClient.query(WEB, "A", 0), next)
                        .code())
                .isEqualTo("NXDOMAIN");
    }

    @Test
    void aLookupThatAsksThisServerCannotConfirmAnOldAddress() throws IOException {
        patience = Duration.ZERO;
        serve("b");
        await().until(() -> ask(WEB, "A").equals("192.0.2.8"));
        gate = new CompletableFuture<>();
        clock.addAndGet(HostCache.RECENT.toNanos());
        await().until(() -> ask(WEB, "SRV").equals("1 1 80 b.") && asked.size() == 2);
        assertThat(ask("b", "A")).isEqualTo("SERVFAIL");
        assertThat(ask(WEB, "A")).isEqualTo("192.0.2.8");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.1.1 fe80::1, 192.0.2.1, 192.0.2.1",
        "127.0.1.1 192.0.2.5, 192.0.2.1, 192.0.2.5",
        "127.0.1.1, 127.0.0.1, 127.0.1.1"
    })
    void theNameOfThisHostGetsAnAddressThatOthersCanUse(String found, String own, String expected) throws IOException {
        assertThat(SystemResolver.forOtherHosts("a", parse(found), own)).isEqualTo(parse(expected));
    }

    @Test
    void onlyTheTaggedAddressesOfTheLanReplaceTheAddress() throws IOException {
        serve(Stream.of(SampleCatalog.at("web", "")
                .withTaggedAddresses(Map.of(
                        "lan_ipv4",
                        new TaggedAddress("192.0.2.4", 4),
                        "lan_ipv6",
                        new TaggedAddress("::6", 6),
                        "wan",
                        new TaggedAddress("192.0.2.9", 9)))));
        assertThat(ask(WEB, "A")).isEqualTo("192.0.2.4");
        assertThat(ask(WEB, "AAAA")).isEqualTo("::6");
        assertThat(ask(WEB, "SRV")).isEqualTo("1 1 80 " + "0".repeat(31) + "6.addr.dc1.rumor.");
    }

    /// The socket of the client is connected, so it drops a response from another address.
    @Test
    void aWildcardBindRespondsFromTheAddressThatWasAsked() throws IOException {
        assumeTrue(Epoll.isAvailable());
        listen = "0.0.0.0";
        serve("b");
        for (String host : List.of("127.0.0.2", "127.0.0.3", "127.0.0.1")) {
            Address address = new Address(host, server.address().port());
            assertThat(DnsTestClient.udp(address, new byte[0], DnsTestClient.query(WEB, "A", 0))
                            .answers())
                    .containsExactly(WEB + ". A 192.0.2.8");
        }
        server.close();
        new DatagramSocket(server.address().port()).close();
    }
}
