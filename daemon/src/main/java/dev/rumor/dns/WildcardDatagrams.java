package dev.rumor.dns;

import static dev.rumor.net.NativeFunctions.function;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.IoEvent;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.slf4j.Logger;

/// Answers queries over UDP on all addresses of a 64-bit Linux host. A client drops a response that does not come from
/// the address that it has asked. Neither Java nor Netty can set the source of a datagram, so this class passes the
/// `IP_PKTINFO` of `recvmsg` to `sendmsg`; see ip(7) and ipv6(7).
final class WildcardDatagrams implements EpollIoHandle {

    private static final MethodHandle RECVMSG = function("recvmsg", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle SENDMSG = function("sendmsg", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);

    private static final int IPPROTO_IP = 0;
    private static final int IP_PKTINFO = 8;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_RECVPKTINFO = 49;

    // Positions in the envelope, which holds a msghdr and then the iovec, sockaddr and cmsghdr that it points to.
    private static final int MSG_NAME = 0;
    private static final int MSG_NAMELEN = 8;
    private static final int MSG_IOV = 16;
    private static final int MSG_IOVLEN = 24;
    private static final int MSG_CONTROL = 32;
    private static final int MSG_CONTROLLEN = 40;
    private static final int IOV_BASE = 56;
    private static final int IOV_LEN = 64;
    private static final int SOCKADDR = 72;
    private static final int CMSG = 104;
    private static final int PKTINFO = 120;
    private static final int IPI6_IFINDEX = 136;
    private static final int ENVELOPE_BYTES = 144;

    private final boolean isIpv6 = Socket.isIPv6Preferred();
    private final Socket socket = Socket.newSocketDgram();
    private final MemorySegment envelope = Arena.ofAuto().allocate(ENVELOPE_BYTES, Long.BYTES);
    private final MemorySegment payload = Arena.ofAuto().allocate(1 << 16);
    private final ByteBuf query = Unpooled.wrappedBuffer(new byte[DnsServer.DATAGRAM_BYTES]);
    private final ByteBuf response = Unpooled.buffer();
    private final DnsResponder responder;
    private final Logger log;

    WildcardDatagrams(DnsResponder responder, Logger log) {
        this.responder = responder;
        this.log = log;
        envelope.set(ADDRESS, MSG_NAME, envelope.asSlice(SOCKADDR));
        envelope.set(ADDRESS, MSG_IOV, envelope.asSlice(IOV_BASE));
        envelope.set(JAVA_LONG, MSG_IOVLEN, 1);
        envelope.set(ADDRESS, MSG_CONTROL, envelope.asSlice(CMSG));
        envelope.set(ADDRESS, IOV_BASE, payload);
    }

    /// The loop closes the socket when it ends.
    void bind(InetSocketAddress address, IoEventLoop loop) throws IOException {
        try {
            // An IPv6 socket reports IPv4 addresses in their mapped form.
            socket.setIntOpt(isIpv6 ? IPPROTO_IPV6 : IPPROTO_IP, isIpv6 ? IPV6_RECVPKTINFO : IP_PKTINFO, 1);
            socket.setReceiveBufferSize(DnsServer.SOCKET_BUFFER_BYTES);
            socket.setSendBufferSize(DnsServer.SOCKET_BUFFER_BYTES);
            socket.bind(address);
            IoRegistration registration =
                    loop.register(this).syncUninterruptibly().getNow();
            loop.submit(() -> registration.submit(EpollIoOps.EPOLLIN)).syncUninterruptibly();
        } catch (IOException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /// Epoll reports the socket again if datagrams remain.
    @Override
    public void handle(IoRegistration registration, IoEvent event) {
        try {
            for (int k = 0; k < DnsServer.DATAGRAMS_PER_READ && receive(); k++) {
                if (responder.respond(query, false, response.clear(), this::defer) && response.isReadable()) {
                    send(response);
                }
            }
        } catch (RuntimeException failed) {
            DnsServer.logIfUnexpected(failed, log);
        }
    }

    private boolean receive() {
        envelope.set(JAVA_INT, MSG_NAMELEN, CMSG - SOCKADDR);
        envelope.set(JAVA_LONG, MSG_CONTROLLEN, ENVELOPE_BYTES - CMSG);
        int length = call(RECVMSG, query.capacity());
        if (length >= 0) {
            MemorySegment.copy(payload, JAVA_BYTE, 0, query.setIndex(0, length).array(), 0, length);
        }
        return length >= 0;
    }

    private Consumer<ByteBuf> defer() {
        byte[] saved = envelope.toArray(JAVA_BYTE);
        return late -> {
            envelope.copyFrom(MemorySegment.ofArray(saved));
            send(late);
        };
    }

    private void send(ByteBuf message) {
        // The routes choose the interface, except for a link-local source (fe80::).
        if (!isIpv6 || envelope.get(JAVA_BYTE, PKTINFO) != (byte) 0xfe) {
            envelope.set(JAVA_INT, isIpv6 ? IPI6_IFINDEX : PKTINFO, 0);
        }
        MemorySegment.copy(message.array(), message.arrayOffset(), payload, JAVA_BYTE, 0, message.readableBytes());
        if (call(SENDMSG, message.readableBytes()) < 0) {
            responder.counters().overloads.incrementAndGet();
        }
    }

    /// Never blocks. Returns the number of bytes, or -1.
    private int call(MethodHandle function, int bytes) {
        envelope.set(JAVA_LONG, IOV_LEN, bytes);
        try {
            return socket.isOpen() ? (int) (long) function.invokeExact(socket.intValue(), envelope, 0) : -1;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public FileDescriptor fd() {
        return socket;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
