package dev.rumor.dns;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A query with one question (RFC 1035), and its EDNS record (RFC 6891).
///
/// @param name in lower case, with the final dot
/// @param questionBytes the length of the question in the message
record DnsRequest(
        String name,
        DnsRecordType type,
        int dnsClass,
        int questionBytes,
        @Nullable Edns edns) {

    static final int HEADER_BYTES = 12;
    static final int MAX_BYTES = 4096;

    private static final int MAX_RECORDS = 8;

    record Edns(int udpSize, int version, int flags) {}

    /// @param message starts at index 0, and has at least a header
    /// @throws DecoderException if the message is malformed
    static DnsRequest decode(ByteBuf message) {
        require(message.writerIndex() <= MAX_BYTES, "the query is too long");
        require(message.getUnsignedShort(4) == 1, "a query needs exactly one question");
        checkPlainName(message);
        String name = DefaultDnsRecordDecoder.decodeName(message.readerIndex(HEADER_BYTES));
        require(message.isReadable(4), "the question is incomplete");
        DnsRecordType type = DnsRecordType.valueOf(message.readUnsignedShort());
        int dnsClass = message.readUnsignedShort();
        int questionBytes = message.readerIndex() - HEADER_BYTES;
        return new DnsRequest(name.toLowerCase(Locale.ROOT), type, dnsClass, questionBytes, decodeEdns(message));
    }

    /// The response repeats the bytes of the question, so they must not point to another part of the query.
    private static void checkPlainName(ByteBuf message) {
        int index = HEADER_BYTES;
        int length;
        do {
            require(index < message.writerIndex(), "the name is incomplete");
            length = message.getUnsignedByte(index);
            require(length <= ZoneRecord.MAX_LABEL, "the name is compressed");
            index += 1 + length;
        } while (length > 0);
        require(index - HEADER_BYTES <= ZoneRecord.MAX_NAME_BYTES, "the name is too long");
    }

    private static @Nullable Edns decodeEdns(ByteBuf message) {
        int records = message.getUnsignedShort(6) + message.getUnsignedShort(8) + message.getUnsignedShort(10);
        require(records <= MAX_RECORDS, "the query has too many records");
        Edns edns = null;
        for (int k = 0; k < records; k++) {
            String owner = DefaultDnsRecordDecoder.decodeName(message);
            require(message.isReadable(10), "a record is incomplete");
            int type = message.readUnsignedShort();
            int udpSize = message.readUnsignedShort();
            int version = message.skipBytes(1).readUnsignedByte();
            int flags = message.readUnsignedShort();
            int length = message.readUnsignedShort();
            require(message.isReadable(length), "the data of a record is incomplete");
            message.skipBytes(length);
            if (type == DnsRecordType.OPT.intValue()) {
                require(edns == null && owner.equals("."), "the EDNS record is invalid");
                edns = new Edns(udpSize, version, flags);
            }
        }
        return edns;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new CorruptedFrameException(problem);
        }
    }
}
