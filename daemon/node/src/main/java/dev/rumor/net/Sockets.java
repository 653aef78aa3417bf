package dev.rumor.net;

import dev.rumor.client.Address;
import dev.rumor.client.security.LocalSocket;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Errors.NativeIoException;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketAddress;
import java.net.UnknownHostException;

/// Converts socket addresses, and describes socket errors in messages for users.
public final class Sockets {

    private static final int MAX_REASON_LENGTH = 300;

    /// Resolves the address to listen on.
    ///
    /// @throws IOException if the host is unknown; the message is for users
    public static InetSocketAddress resolve(Address address) throws IOException {
        try {
            return new InetSocketAddress(InetAddress.getByName(address.host()), address.port());
        } catch (UnknownHostException unknown) {
            throw new IOException("cannot listen on " + address + ": the host has no address", unknown);
        }
    }

    /// The exception for a failed attempt to listen on this address. Its message is for users.
    public static BindException listenFailure(Address address, Throwable cause) {
        BindException failure = new BindException("cannot listen on " + address + ": " + listenReason(cause));
        failure.initCause(cause);
        return failure;
    }

    /// Uses the error number, because the system's error text depends on the language settings.
    private static String listenReason(Throwable cause) {
        int error = cause instanceof NativeIoException system ? Math.abs(system.expectedErr()) : 0;
        return switch (error) {
            case 98, 48 -> "the port is in use"; // EADDRINUSE on Linux, on macOS
            case 99, 49 -> "this machine has no such address"; // EADDRNOTAVAIL
            case 13 -> "permission denied; ports below 1024 need special privileges"; // EACCES
            default -> reason(cause);
        };
    }

    /// The system's error text, without the name of the system call and the address that Netty adds.
    public static String reason(Throwable cause) {
        if (cause instanceof NoRouteToHostException) {
            return "no route to host"; // Netty does not provide a message
        }
        String message = cause.getMessage();
        return message == null
                ? "the connection was closed"
                : message.replaceFirst("^\\S+ failed with error\\(-?\\d+\\): ", "")
                        .replaceFirst(": \\S*/\\S+$", "");
    }

    /// The message of a TLS error. It is shortened, because it can contain the data of the other side.
    public static String tlsReason(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return message.length() > MAX_REASON_LENGTH ? message.substring(0, MAX_REASON_LENGTH) + "..." : message;
    }

    /// The address with an IP address instead of a host name. Does not query a name server.
    public static String text(SocketAddress address) {
        if (address instanceof DomainSocketAddress) {
            return LocalSocket.FILE; // the end of the client has no name
        }
        return address instanceof InetSocketAddress inet && !inet.isUnresolved()
                ? new Address(inet.getAddress().getHostAddress(), inet.getPort()).toString()
                : String.valueOf(address);
    }

    /// The problem that has ended a connection. Netty adds another exception if it has occurred in a decoder.
    public static Throwable cause(Throwable thrown) {
        return thrown instanceof DecoderException && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    /// Whether the program at the other end of a connection runs on this host.
    public static boolean isSameHost(SocketAddress local, SocketAddress remote) {
        if (local instanceof DomainSocketAddress) {
            return true;
        }
        return local instanceof InetSocketAddress own
                && remote instanceof InetSocketAddress other
                && (other.getAddress().isLoopbackAddress() || other.getAddress().equals(own.getAddress()));
    }

    private Sockets() {}
}
