package dev.rumor.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.api.Catalog;
import dev.rumor.client.Address;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

class DnsServerTest {

    private static final byte[] NODE_QUERY = DnsTestClient.query("n1.node.rumor", "A", 1232);

    private static DnsServer server;

    @BeforeAll
    static void start() throws IOException {
        Optional<Catalog> catalog = Optional.of(SampleCatalog.create());
        server = listen(0);
        server.serve(() -> catalog);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static DnsServer listen(int port) throws IOException {
        return new DnsServer(
                new Address("127.0.0.1", port), "dc1", Optional.empty(), SampleCatalog.noHosts(), NOPLogger.NOP_LOGGER);
    }

    private static DnsTestClient.Response udp(String name, String type, int ednsSize) throws IOException {
        return DnsTestClient.udp(server.address(), DnsTestClient.query(name, type, ednsSize));
    }

    private static DnsTestClient.Response tcp(String name, String type) throws IOException {
        return DnsTestClient.tcp(server.address(), DnsTestClient.query(name, type, 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        web.service.rumor          | A    | A 192.0.2.1, A 192.0.2.2
        wEb.SerVice.DC1.Consul     | ANY  | A 192.0.2.1, A 192.0.2.2
        blue.web.service.consul    | A    | A 192.0.2.1
        v1.2.web.service.consul    | A    | A 192.0.2.1
        v1.3.web.service.consul    | A    | A 192.0.2.1
        3.web.service.consul       | A    | A 192.0.2.66
        _blue.web._tcp.consul      | A    | A 192.0.2.66
        any.service.rumor          | ANY  | A 192.0.2.1
        any.service.rumor          | SRV  | SRV 1 1 80 n1.node.dc1.rumor.
        _web._tcp.service.consul   | SRV  | SRV 1 5 80 n1.node.dc1.consul., SRV 1 2 80 c0000202.addr.dc1.consul.
        _web._blue.service.rumor   | SRV  | SRV 1 5 80 n1.node.dc1.rumor.
        _web._blue.consul          | SRV  | SRV 1 5 80 n1.node.dc1.consul.
        six.service.rumor          | AAAA | AAAA 2001:db8::2
        six.service.rumor          | SRV  | SRV 1 1 80 20010db8000000000000000000000002.addr.dc1.rumor.
        api.shop.service.rumor     | SRV  | SRV 1 1 80 db.Example.org.node.dc1.rumor.
        hosted.service.rumor       | A    | CNAME host.example.org.
        hosted.service.rumor       | SRV  | SRV 1 1 80 host.example.org.
        mixed.service.rumor        | A    | A 192.0.2.1
        local.service.rumor        | A    | A 127.0.0.1
        long.service.rumor         | SRV  | SRV 1 1 80 c0000240.addr.dc1.rumor.
        db.example.org.node.consul | AAAA | AAAA 2001:db8::1
        named.node.rumor           | A    | CNAME host.example.org.
        7f000002.addr.dc1.consul   | A    | A 127.0.0.2
        1.2.0.192.in-addr.arpa     | PTR  | PTR n1.node.dc1.consul.
        2.2.0.192.in-addr.arpa     | PTR  | PTR web.service.dc1.consul.
        consul                     | SOA  | SOA minimum 0
        rumor                      | NS   | NS ns.rumor.
        ns.rumor                   | A    | A 192.0.2.1
        """)
    void aNameHasItsRecordsOverUdpAndTcp(String name, String type, String records) throws IOException {
        List<String> expected =
                Stream.of(records.split(", ")).map(each -> name + ". " + each).toList();
        for (DnsTestClient.Response response : List.of(udp(name, type, 0), tcp(name, type))) {
            assertThat(response.answers()).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(response.isAuthoritative()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        unknown.service.consul     | A    | NXDOMAIN
        down.service.consul        | A    | NXDOMAIN
        _down._tcp.service.consul  | SRV  | NXDOMAIN
        red.web.service.consul     | A    | NXDOMAIN
        unknown.node.consul        | A    | NXDOMAIN
        7f00.addr.consul           | A    | NXDOMAIN
        web.consul                 | A    | NXDOMAIN
        web.service.consul         | AAAA | NOERROR
        web.service.consul         | MX   | NOERROR
        n1.node.consul             | SRV  | NOERROR
        consul                     | A    | NOERROR
        dc1.consul                 | A    | NOERROR
        service.dc1.consul         | NS   | NOERROR
        _tcp.service.consul        | A    | NOERROR
        shop.service.consul        | A    | NOERROR
        shop._tcp.service.consul   | A    | NOERROR
        2.web.service.consul       | A    | NOERROR
        example.org.node.consul    | A    | NOERROR
        web.service.dc2.consul     | A    | SERVFAIL
        example.org                | A    | SERVFAIL
        .                          | NS   | SERVFAIL
        loop.service.consul        | A    | SERVFAIL
        9.2.0.192.in-addr.arpa     | PTR  | SERVFAIL
        consul                     | AXFR | NOTIMP
        """)
    void aResponseWithoutRecordsHasTheRightCode(String name, String type, String code) throws IOException {
        DnsTestClient.Response response = udp(name, type, 0);
        boolean isKnown = code.equals("NXDOMAIN") || code.equals("NOERROR");
        assertThat(response.code()).isEqualTo(code);
        assertThat(response.answers()).isEmpty();
        assertThat(response.isAuthoritative()).isEqualTo(isKnown);
        assertThat(response.authorities()).isEqualTo(isKnown ? List.of("consul. SOA minimum 0") : List.of());
    }

    @Test
    void anIpv6AddressHasAReverseName() throws IOException {
        String name = "1." + "0.".repeat(23) + "8.b.d.0.1.0.0.2.ip6.arpa.";
        assertThat(udp(name, "PTR", 0).answers()).containsExactly(name + " PTR db.Example.org.node.dc1.consul.");
    }

    @Test
    void anAliasInTheOwnDomainsIsFollowed() throws IOException {
        assertThat(udp("alias.service.rumor", "A", 0).answers())
                .containsExactly("alias.service.rumor. CNAME n1.node.consul.", "n1.node.consul. A 192.0.2.1");
    }

    @Test
    void eachTargetHasItsAddressEvenBeyondTheReachOfPointers() throws IOException {
        assertThat(tcp("large.service.rumor", "SRV").additionals())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 500)
                        .mapToObj(k -> "7f01%04x.addr.dc1.rumor. A 127.1.".formatted(k) + k / 256 + "." + k % 256)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"0, 3, 3, false", "1, 10, 3, true", "600, 12, 3, false", "1232, 12, 13, false"})
    void aResponseFitsTheSizeOfTheClient(int size, int answers, int additionals, boolean isTruncated)
            throws IOException {
        DnsTestClient.Response response = udp("twelve.service.rumor", "SRV", size);
        assertThat(response.answers()).hasSize(answers).doesNotHaveDuplicates();
        assertThat(response.additionals()).hasSize(additionals);
        assertThat(response.isTruncated()).isEqualTo(isTruncated);
    }

    @Test
    void theLargestResponsesAreFull() throws IOException {
        assertThat(tcp("huge.service.rumor", "SRV").answers()).hasSizeBetween(1500, 1550);
        assertThat(udp("huge.service.rumor", "SRV", 65_535).answers()).hasSizeBetween(1500, 1550);
    }

    @Test
    void eachInstanceIsSometimesTheFirst() throws IOException {
        Set<String> first = new HashSet<>();
        for (int k = 0; k < 1000 && first.size() < 12; k++) {
            first.add(udp("twelve.service.rumor", "A", 0).answers().getFirst());
        }
        assertThat(first).hasSize(12);
    }

    private static byte[] changed(int index, int value) {
        byte[] query = NODE_QUERY.clone();
        query[index] = (byte) value;
        return query;
    }

    @ParameterizedTest
    @CsvSource({
        "5, 0, FORMERR",
        "5, 2, FORMERR",
        "11, 2, FORMERR",
        "12, 192, FORMERR",
        "2, 40, NOTIMP",
        "30, 3, REFUSED"
    })
    void anInvalidQueryGetsAnError(int index, int value, String code) throws IOException {
        assertThat(DnsTestClient.udp(server.address(), changed(index, value)).code())
                .isEqualTo(code);
    }

    @Test
    void anUnknownEdnsVersionGetsBadvers() throws IOException {
        assertThat(DnsTestClient.udp(server.address(), changed(NODE_QUERY.length - 5, 1))
                        .additionals())
                .containsExactly(". OPT code 16");
    }

    @Test
    void anOversizedQueryGetsAnError() throws IOException {
        byte[] query = Arrays.copyOf(NODE_QUERY, 8000);
        assertThat(DnsTestClient.udp(server.address(), query).code()).isEqualTo("FORMERR");
        assertThat(DnsTestClient.tcp(server.address(), query).code()).isEqualTo("FORMERR");
    }

    @Test
    void responsesAndFragmentsAreNotAnswered() throws IOException {
        byte[] last = DnsTestClient.query("unknown.rumor", "A", 0);
        assertThat(DnsTestClient.udp(server.address(), changed(2, 0x80), new byte[0], new byte[11], last)
                        .code())
                .isEqualTo("NXDOMAIN");
    }

    @Test
    void queriesWaitUntilTheClientReadsItsResponses() throws IOException {
        int count = 400;
        long before = server.counters().responses(0);
        try (Socket socket = DnsTestClient.connect(server.address())) {
            for (int k = 0; k < count; k++) {
                DnsTestClient.send(socket, DnsTestClient.query("huge.service.rumor", "SRV", 0));
            }
            assertThat(tcp("n1.node.rumor", "A").answers()).hasSize(1);
            assertThat(server.counters().responses(0) - before).isLessThan(count);
            for (int k = 0; k < count; k++) {
                assertThat(DnsTestClient.receive(socket).readableBytes()).isGreaterThan(65_000);
            }
        }
    }

    @Test
    void aNewConnectionReplacesTheOldestAtTheLimit() throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < DnsServer.MAX_CONNECTIONS) {
                sockets.add(DnsTestClient.connect(server.address()));
            }
            assertThat(tcp("n1.node.rumor", "A").answers()).hasSize(1);
            assertThat(server.counters().overloads()).isPositive();
            assertThat(sockets.getFirst().getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket each : sockets) {
                each.close();
            }
        }
    }

    @Test
    void aServerWithoutACatalogueSaysThatItDoesNotKnow() throws IOException {
        try (DnsServer unready = listen(0)) {
            assertThat(DnsTestClient.udp(unready.address(), NODE_QUERY).code()).isEqualTo("SERVFAIL");
        }
    }

    @Test
    void aUdpPortInUseIsReported() throws IOException {
        try (DatagramSocket other = DnsTestClient.udpSocket(server.address())) {
            assertThatThrownBy(() -> listen(other.getLocalPort()))
                    .hasMessageStartingWith("cannot listen on 127.0.0.1:" + other.getLocalPort());
        }
    }
}
