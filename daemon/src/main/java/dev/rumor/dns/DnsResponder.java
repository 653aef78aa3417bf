package dev.rumor.dns;

import dev.rumor.api.Catalog;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.Optional;
import java.util.function.Supplier;

/// Turns a query into a response, for both UDP and TCP. Not thread-safe.
///
/// @param catalog is empty while the node is not ready
record DnsResponder(Zone zone, Supplier<Optional<Catalog>> catalog, DnsCounters counters) {

    /// Returns false if the message gets no response.
    ///
    /// @param out an empty buffer
    boolean respond(ByteBuf message, boolean isTcp, ByteBuf out) {
        ByteBuf query = message.slice();
        // Two servers that answer responses could exchange them forever.
        if (!query.isReadable(DnsRequest.HEADER_BYTES) || hasFlag(query, DnsResponseWriter.RESPONSE_FLAG)) {
            counters.ignored.incrementAndGet();
            return false;
        }
        counters.responses.incrementAndGet(write(query, isTcp, out).intValue());
        return true;
    }

    private static boolean hasFlag(ByteBuf query, int mask) {
        return (query.getUnsignedShort(2) & mask) != 0;
    }

    private DnsResponseCode write(ByteBuf query, boolean isTcp, ByteBuf out) {
        boolean isOtherOperation = hasFlag(query, DnsResponseWriter.OPCODE_MASK);
        DnsRequest request;
        try {
            request = DnsRequest.decode(query);
        } catch (DecoderException malformed) {
            DnsResponseCode code = isOtherOperation ? DnsResponseCode.NOTIMP : DnsResponseCode.FORMERR;
            DnsResponseWriter.writeHeader(query, code, out);
            return code;
        }
        ZoneAnswer answer = isOtherOperation ? ZoneAnswer.error(DnsResponseCode.NOTIMP) : answer(request);
        if (new DnsResponseWriter(request, isTcp, out).write(query, answer)) {
            counters.truncated.incrementAndGet();
        }
        return answer.code();
    }

    private ZoneAnswer answer(DnsRequest request) {
        DnsRequest.Edns edns = request.edns();
        DnsRecordType type = request.type();
        if (edns != null && edns.version() != 0) {
            return ZoneAnswer.error(DnsResponseCode.BADVERS_OR_BADSIG);
        } else if (request.dnsClass() != DnsRecord.CLASS_IN && request.dnsClass() != DnsRecord.CLASS_ANY) {
            return ZoneAnswer.error(DnsResponseCode.REFUSED);
        } else if (type.equals(DnsRecordType.AXFR) || type.equals(DnsRecordType.IXFR)) {
            return ZoneAnswer.error(DnsResponseCode.NOTIMP);
        }
        return catalog.get()
                .map(current -> zone.lookUp(current, request.name(), type))
                .orElseGet(() -> ZoneAnswer.error(DnsResponseCode.SERVFAIL));
    }
}
