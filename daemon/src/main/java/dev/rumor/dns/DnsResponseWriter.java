package dev.rumor.dns;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// Writes one response. Netty's encoder neither compresses names nor limits the size, and a response needs both.
final class DnsResponseWriter {

    static final int RESPONSE_FLAG = 0x8000;
    static final int OPCODE_MASK = 0x7800;

    private static final int AUTHORITATIVE_FLAG = 0x0400;
    private static final int TRUNCATED_FLAG = 0x0200;
    private static final int RD_AND_CD_FLAGS = 0x0110;
    private static final int DNSSEC_OK_FLAG = 0x8000;

    // Positions in the header.
    private static final int FLAGS = 2;
    private static final int QUESTIONS = 4;
    private static final int ANSWERS = 6;
    private static final int AUTHORITIES = 8;
    private static final int ADDITIONALS = 10;

    private static final int PLAIN_UDP_BYTES = 512;
    private static final int PLAIN_UDP_RECORDS = 3;
    private static final int MAX_UDP_BYTES = 65_507;
    private static final int MAX_TCP_BYTES = 65_535;
    private static final int EDNS_BYTES = 11;
    private static final int FIELD_BYTES = 10;
    private static final int POINTER_TAG = 0xC000;
    private static final int MAX_POINTER = 0x3FFF;

    /// A name, and its position in the response. The text is needed only if no pointer can reach the position.
    private record Owner(String name, int position) {}

    private record Glue(Owner owner, List<ZoneRecord> addresses) {}

    private final DnsRequest request;
    private final boolean isTcp;
    private final ByteBuf out;
    private final int limit;
    private final Map<String, Glue> glue = new LinkedHashMap<>();

    /// @param out an empty buffer
    DnsResponseWriter(DnsRequest request, boolean isTcp, ByteBuf out) {
        this.request = request;
        this.isTcp = isTcp;
        this.out = out;
        DnsRequest.Edns edns = request.edns();
        int udpBytes = Math.clamp(edns == null ? 0 : edns.udpSize(), PLAIN_UDP_BYTES, MAX_UDP_BYTES);
        this.limit = (isTcp ? MAX_TCP_BYTES : udpBytes) - (edns == null ? 0 : EDNS_BYTES);
    }

    /// A header alone is the response to a query that cannot be read.
    static void writeHeader(ByteBuf query, DnsResponseCode code, ByteBuf out) {
        int copied = query.getUnsignedShort(FLAGS) & (OPCODE_MASK | RD_AND_CD_FLAGS);
        out.writeShort(query.getShort(0));
        out.writeShort(RESPONSE_FLAG | copied | (code.intValue() & 0xF)).writeLong(0);
    }

    /// Returns whether the response is marked as truncated.
    boolean write(ByteBuf query, ZoneAnswer answer) {
        writeHeader(query, answer.code(), out);
        // Some resolvers vary the case of the name, and expect the same bytes.
        out.writeBytes(query, DnsRequest.HEADER_BYTES, request.questionBytes());
        count(QUESTIONS);
        boolean isTruncated = !writeAnswers(answer) && !isTcp;
        if (answer.records().isEmpty() && !answer.domain().isEmpty()) {
            add(AUTHORITIES, new Owner(answer.domain(), Integer.MAX_VALUE), ZoneRecord.soa(answer.domain()));
        }
        // Missing addresses are no truncation, because the client can ask for them (RFC 2181, section 9).
        for (Glue each : glue.values()) {
            each.addresses().forEach(address -> add(ADDITIONALS, each.owner(), address));
        }
        DnsRequest.Edns edns = request.edns();
        if (edns != null) {
            out.writeByte(0).writeShort(DnsRecordType.OPT.intValue()).writeShort(DnsRequest.MAX_BYTES);
            out.writeByte(answer.code().intValue() >> 4).writeByte(0);
            out.writeShort(edns.flags() & DNSSEC_OK_FLAG).writeShort(0);
            count(ADDITIONALS);
        }
        int flags = (answer.isAuthoritative() ? AUTHORITATIVE_FLAG : 0) | (isTruncated ? TRUNCATED_FLAG : 0);
        out.setShort(FLAGS, out.getShort(FLAGS) | flags);
        return isTruncated;
    }

    /// Writes the records in random order. Returns false if the space was not enough.
    private boolean writeAnswers(ZoneAnswer answer) {
        Owner owner = new Owner("", DnsRequest.HEADER_BYTES);
        for (ZoneRecord alias : answer.aliases()) {
            if (!add(ANSWERS, owner, alias)) {
                return false;
            }
            owner = targetOf(alias);
        }
        List<ZoneRecord> records = new ArrayList<>(answer.records());
        int wanted = isTcp || request.edns() != null ? records.size() : Math.min(records.size(), PLAIN_UDP_RECORDS);
        for (int k = 0; k < wanted; k++) {
            Collections.swap(records, k, ThreadLocalRandom.current().nextInt(k, records.size()));
            ZoneRecord next = records.get(k);
            if (!add(ANSWERS, owner, next)) {
                return false;
            }
            if (!next.glue().isEmpty()) {
                glue.putIfAbsent(next.target(), new Glue(targetOf(next), next.glue()));
            }
        }
        return true;
    }

    /// @param last the record that was just written, which ends with its target
    private Owner targetOf(ZoneRecord last) {
        return new Owner(last.target(), out.writerIndex() - ZoneRecord.encodedLength(last.target()));
    }

    /// Writes a record with TTL 0 if it fits.
    private boolean add(int section, Owner owner, ZoneRecord record) {
        byte[] data = record.data().array();
        boolean isPointer = owner.position() <= MAX_POINTER;
        int ownerBytes = isPointer ? 2 : ZoneRecord.encodedLength(owner.name());
        if (out.writerIndex() + ownerBytes + FIELD_BYTES + data.length > limit) {
            return false;
        }
        if (isPointer) {
            out.writeShort(POINTER_TAG | owner.position());
        } else {
            out.writeBytes(ZoneRecord.encode(owner.name()));
        }
        out.writeShort(record.type().intValue()).writeShort(DnsRecord.CLASS_IN);
        out.writeInt(0).writeShort(data.length).writeBytes(data);
        count(section);
        return true;
    }

    private void count(int section) {
        out.setShort(section, out.getUnsignedShort(section) + 1);
    }
}
