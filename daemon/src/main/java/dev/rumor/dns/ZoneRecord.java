package dev.rumor.dns;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.NetUtil;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The type and the encoded data of a DNS record. Names in this class have no final dot.
///
/// @param data is read only by index, so that responses can share it. Unlike an array, it compares by content
/// @param target the name in the data, or empty
/// @param glue the addresses of the target, for the additional section
record ZoneRecord(DnsRecordType type, ByteBuffer data, String target, List<ZoneRecord> glue) {

    static final int MAX_LABEL = 63;
    static final int MAX_NAME_BYTES = 255;

    /// An A or AAAA record.
    static ZoneRecord address(byte[] ip) {
        return new ZoneRecord(
                ip.length == 4 ? DnsRecordType.A : DnsRecordType.AAAA, ByteBuffer.wrap(ip), "", List.of());
    }

    /// An address, or a CNAME for a host name. Empty if DNS cannot express the name.
    static Optional<ZoneRecord> host(String host) {
        String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        // Resolvers do not look up the target of a CNAME in /etc/hosts.
        byte[] ip = NetUtil.createByteArrayFromIpAddressString(name.equalsIgnoreCase("localhost") ? "127.0.0.1" : name);
        return ip != null ? Optional.of(address(ip)) : pointer(DnsRecordType.CNAME, name);
    }

    /// A CNAME, PTR or NS record. Empty if DNS cannot express the name.
    static Optional<ZoneRecord> pointer(DnsRecordType type, String target) {
        return isName(target)
                ? Optional.of(new ZoneRecord(type, ByteBuffer.wrap(encode(target)), target, List.of()))
                : Optional.empty();
    }

    static ZoneRecord srv(int weight, int port, String target, List<ZoneRecord> glue) {
        byte[] name = encode(target);
        ByteBuffer data = ByteBuffer.allocate(6 + name.length);
        data.putShort((short) 1).putShort((short) weight).putShort((short) port).put(name);
        return new ZoneRecord(DnsRecordType.SRV, data.flip(), target, glue);
    }

    /// The last number forbids resolvers to cache a negative answer. The others matter only for zone transfers.
    static ZoneRecord soa(String domain) {
        byte[] server = encode("ns." + domain);
        byte[] mailbox = encode("hostmaster." + domain);
        ByteBuffer data = ByteBuffer.allocate(server.length + mailbox.length + 20);
        data.put(server).put(mailbox);
        data.putInt(1).putInt(3600).putInt(600).putInt(86_400).putInt(0);
        return new ZoneRecord(DnsRecordType.SOA, data.flip(), "", List.of());
    }

    boolean isAlias() {
        return type.equals(DnsRecordType.CNAME);
    }

    boolean needsAddresses() {
        return isAlias() || (type.equals(DnsRecordType.SRV) && glue.isEmpty());
    }

    /// The target in lower case.
    String host() {
        return target.toLowerCase(Locale.ROOT);
    }

    ZoneRecord withGlue(List<ZoneRecord> addresses) {
        return new ZoneRecord(type, data, target, addresses);
    }

    boolean matches(DnsRecordType asked) {
        return asked.equals(type) || asked.equals(DnsRecordType.ANY);
    }

    static boolean isName(String name) {
        return encodedLength(name) <= MAX_NAME_BYTES
                && name.chars().allMatch(each -> each > ' ' && each <= '~')
                && Stream.of(name.split("\\.", -1)).allMatch(each -> !each.isEmpty() && each.length() <= MAX_LABEL);
    }

    static int encodedLength(String name) {
        return name.length() + 2;
    }

    /// @param name for which [#isName] is true
    static byte[] encode(String name) {
        ByteBuffer encoded = ByteBuffer.allocate(encodedLength(name));
        for (String label : name.split("\\.", -1)) {
            encoded.put((byte) label.length()).put(label.getBytes(US_ASCII));
        }
        return encoded.array();
    }
}
