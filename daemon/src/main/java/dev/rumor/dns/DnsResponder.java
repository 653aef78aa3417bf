package dev.rumor.dns;

import dev.rumor.api.Catalog;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Turns a query into a response, for both UDP and TCP. Not thread-safe.
final class DnsResponder {

    private static final int MAX_WAITING = 256;

    /// The sender of a query.
    interface Client {
        /// Called during [#respond] if the query must wait for a lookup. The result later gets the response.
        Consumer<ByteBuf> defer();
    }

    private final Zone zone;
    private final HostCache hosts;
    private final Supplier<Optional<Catalog>> catalog;
    private final Executor loop;
    private final DnsCounters counters;
    private int waiting;

    /// @param catalog is empty while the node is not ready
    DnsResponder(Zone zone, HostCache hosts, Supplier<Optional<Catalog>> catalog, Executor loop, DnsCounters counters) {
        this.zone = zone;
        this.hosts = hosts;
        this.catalog = catalog;
        this.loop = loop;
        this.counters = counters;
    }

    DnsCounters counters() {
        return counters;
    }

    /// Returns false if the message gets no response.
    ///
    /// @param out an empty buffer, which stays empty if the response is deferred
    /// @param client null if the query must not wait
    boolean respond(ByteBuf message, boolean isTcp, ByteBuf out, @Nullable Client client) {
        ByteBuf query = message.slice();
        // Two servers that answer responses could exchange them forever.
        if (!query.isReadable(DnsRequest.HEADER_BYTES) || hasFlag(query, DnsResponseWriter.RESPONSE_FLAG)) {
            counters.ignored.incrementAndGet();
            return false;
        }
        DnsRequest request = decode(query, out);
        if (request != null) {
            Optional<HostExpansion> expansion = catalog.get().map(each -> new HostExpansion(zone, each, hosts));
            ZoneAnswer answer = answer(query, request, expansion);
            Optional<CompletableFuture<?>> wait = client == null || waiting == MAX_WAITING
                    ? Optional.empty()
                    : expansion.flatMap(each -> each.endOfWait(answer));
            if (client != null && wait.isPresent()) {
                respondAfter(wait.get(), Unpooled.copiedBuffer(message), isTcp, client.defer());
            } else {
                count(answer.code(), new DnsResponseWriter(request, isTcp, out).write(query, answer));
            }
        }
        return true;
    }

    private static boolean hasFlag(ByteBuf query, int mask) {
        return (query.getUnsignedShort(2) & mask) != 0;
    }

    private void respondAfter(CompletableFuture<?> wait, ByteBuf query, boolean isTcp, Consumer<ByteBuf> sender) {
        waiting++;
        Runnable again = () -> {
            waiting--;
            ByteBuf response = Unpooled.buffer();
            respond(query, isTcp, response, null);
            sender.accept(response);
        };
        wait.whenCompleteAsync((_, _) -> again.run(), loop);
    }

    /// Writes an error and returns null if the query is malformed.
    private @Nullable DnsRequest decode(ByteBuf query, ByteBuf out) {
        try {
            return DnsRequest.decode(query);
        } catch (DecoderException malformed) {
            boolean isOtherOperation = hasFlag(query, DnsResponseWriter.OPCODE_MASK);
            DnsResponseCode code = isOtherOperation ? DnsResponseCode.NOTIMP : DnsResponseCode.FORMERR;
            DnsResponseWriter.writeHeader(query, code, out);
            count(code, false);
            return null;
        }
    }

    private void count(DnsResponseCode code, boolean isTruncated) {
        counters.responses.incrementAndGet(code.intValue());
        if (isTruncated) {
            counters.truncated.incrementAndGet();
        }
    }

    private ZoneAnswer answer(ByteBuf query, DnsRequest request, Optional<HostExpansion> expansion) {
        DnsRequest.Edns edns = request.edns();
        DnsRecordType type = request.type();
        if (hasFlag(query, DnsResponseWriter.OPCODE_MASK)) {
            return ZoneAnswer.error(DnsResponseCode.NOTIMP);
        } else if (edns != null && edns.version() != 0) {
            return ZoneAnswer.error(DnsResponseCode.BADVERS_OR_BADSIG);
        } else if (request.dnsClass() != DnsRecord.CLASS_IN && request.dnsClass() != DnsRecord.CLASS_ANY) {
            return ZoneAnswer.error(DnsResponseCode.REFUSED);
        } else if (type.equals(DnsRecordType.AXFR) || type.equals(DnsRecordType.IXFR)) {
            return ZoneAnswer.error(DnsResponseCode.NOTIMP);
        }
        return expansion.map(each -> zone.lookUp(each, request.name(), type)).orElse(ZoneAnswer.UNKNOWN);
    }
}
