package dev.rumor.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Address;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordEncoder;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.NetUtil;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// Sends DNS queries, and decodes the responses into lines of text.
public final class DnsTestClient {

    private static final int TIMEOUT_MILLIS = 30_000;

    /// Each record has the form `OWNER TYPE DATA`.
    public record Response(
            int flags, String code, List<String> answers, List<String> authorities, List<String> additionals) {

        public boolean isTruncated() {
            return (flags & 0x0200) != 0;
        }

        public boolean isAuthoritative() {
            return (flags & 0x0400) != 0;
        }
    }

    private DnsTestClient() {}

    /// @param ednsSize 0 for a query without EDNS
    public static byte[] query(String name, String type, int ednsSize) {
        ByteBuf out = Unpooled.buffer();
        out.writeShort(7).writeShort(0x0100).writeShort(1).writeInt(0).writeShort(ednsSize == 0 ? 0 : 1);
        try {
            DnsRecordEncoder.DEFAULT.encodeQuestion(new DefaultDnsQuestion(name, DnsRecordType.valueOf(type)), out);
        } catch (Exception invalid) {
            throw new IllegalArgumentException(name, invalid);
        }
        if (ednsSize != 0) {
            out.writeByte(0).writeShort(41).writeShort(ednsSize).writeInt(0).writeShort(0);
        }
        return ByteBufUtil.getBytes(out);
    }

    public static DatagramSocket udpSocket(Address server) throws IOException {
        DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        socket.connect(new InetSocketAddress(server.host(), server.port()));
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    /// Sends all messages, and returns the first response.
    public static Response udp(Address server, byte[]... messages) throws IOException {
        try (DatagramSocket socket = udpSocket(server)) {
            for (byte[] each : messages) {
                socket.send(new DatagramPacket(each, each.length));
            }
            DatagramPacket packet = new DatagramPacket(new byte[65_535], 65_535);
            socket.receive(packet);
            return decode(Unpooled.wrappedBuffer(packet.getData(), 0, packet.getLength()));
        }
    }

    static Socket connect(Address server) throws IOException {
        Socket socket = new Socket(server.host(), server.port());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    static void send(Socket socket, byte[] query) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(2 + query.length).putShort((short) query.length);
        socket.getOutputStream().write(frame.put(query).array());
    }

    static ByteBuf receive(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return Unpooled.wrappedBuffer(in.readNBytes(in.readUnsignedShort()));
    }

    static Response tcp(Address server, byte[] query) throws IOException {
        return tcp(server, query, Duration.ofMillis(TIMEOUT_MILLIS));
    }

    public static Response tcp(Address server, byte[] query, Duration timeout) throws IOException {
        try (Socket socket = connect(server)) {
            socket.setSoTimeout((int) timeout.toMillis());
            send(socket, query);
            return decode(receive(socket));
        }
    }

    static Response decode(ByteBuf in) {
        int flags = in.getUnsignedShort(2);
        in.readerIndex(12);
        if (in.getUnsignedShort(4) == 1) {
            name(in);
            in.skipBytes(4);
        }
        String code = List.of("NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED")
                .get(flags & 0xF);
        Response response = new Response(flags, code, section(in, 6), section(in, 8), section(in, 10));
        assertThat(in.readableBytes()).isZero();
        return response;
    }

    private static List<String> section(ByteBuf in, int countIndex) {
        return IntStream.range(0, in.getUnsignedShort(countIndex))
                .mapToObj(_ -> record(in))
                .toList();
    }

    private static String record(ByteBuf in) {
        String owner = name(in);
        String type = DnsRecordType.valueOf(in.readUnsignedShort()).name();
        int ttl = in.skipBytes(2).readInt();
        ByteBuf data = in.readSlice(in.readUnsignedShort());
        assertThat(ttl == 0 || type.equals("OPT")).isTrue();
        String text = switch (type) {
            case "A", "AAAA" -> NetUtil.bytesToIpAddress(ByteBufUtil.getBytes(data));
            case "SRV" -> data.readShort() + " " + data.readShort() + " " + data.readUnsignedShort() + " " + name(data);
            case "SOA" -> "minimum " + data.getInt(data.writerIndex() - 4);
            case "OPT" -> "code " + (ttl >>> 24 << 4);
            case "CNAME", "PTR", "NS" -> name(data);
            default -> ByteBufUtil.hexDump(data);
        };
        return owner + " " + type + " " + text;
    }

    private static String name(ByteBuf in) {
        return DefaultDnsRecordDecoder.decodeName(in);
    }
}
