package dev.rumor.dns;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.api.Catalog;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/// A test for the fuzzer Jazzer, see docs/internals/testing.md. A normal build uses the samples and seeded changes
/// of them.
class DnsFuzzTest {

    private static final Optional<Catalog> CATALOG = Optional.of(SampleCatalog.create());
    private static final DnsResponder RESPONDER = new DnsResponder(
            new Zone("dc1", _ -> false), SampleCatalog.noHosts(), () -> CATALOG, Runnable::run, new DnsCounters());

    @MethodSource("queries")
    @FuzzTest
    void anyQueryGetsAValidResponse(byte[] message) {
        ByteBuf out = Unpooled.buffer();
        boolean isQuery = message.length >= 12 && message[2] >= 0;
        assertThat(RESPONDER.respond(Unpooled.wrappedBuffer(message), false, out, null))
                .isEqualTo(isQuery);
        if (isQuery) {
            DnsTestClient.Response response = DnsTestClient.decode(out);
            assertThat(out.getShort(0)).isEqualTo(ByteBuffer.wrap(message).getShort());
            assertThat(out.writerIndex())
                    .isLessThanOrEqualTo(response.isAuthoritative() ? limit(message) : message.length);
        }
    }

    private static int limit(byte[] query) {
        DnsRequest.Edns edns = DnsRequest.decode(Unpooled.wrappedBuffer(query)).edns();
        return edns == null ? 512 : Math.max(512, edns.udpSize());
    }

    @Test
    void damagedQueriesGetValidResponses() {
        Random random = new Random(1);
        queries().forEach(query -> {
            for (int length = 0; length < query.length; length++) {
                anyQueryGetsAValidResponse(Arrays.copyOf(query, length));
            }
            for (int k = 0; k < 500; k++) {
                byte[] damaged = query.clone();
                random.ints(2, 0, query.length).forEach(index -> damaged[index] = (byte) random.nextInt());
                anyQueryGetsAValidResponse(damaged);
            }
        });
    }

    static Stream<byte[]> queries() {
        return Stream.of(
                DnsTestClient.query("v1.2.web.service.rumor", "A", 0),
                DnsTestClient.query("_twelve._tcp.service.dc1.consul", "SRV", 600),
                DnsTestClient.query("alias.service.consul", "A", 1232),
                DnsTestClient.query("db.example.org.node.consul", "AAAA", 0),
                DnsTestClient.query("7f000002.addr.dc1.consul", "ANY", 0),
                DnsTestClient.query("1.2.0.192.in-addr.arpa", "PTR", 512));
    }
}
