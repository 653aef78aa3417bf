package dev.rumor.daemon;

import static dev.rumor.net.NativeFunctions.function;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Reports the end of the start to systemd (`Type=notify`).
///
/// It calls the C library, because Java has no datagram sockets in the Unix domain. Those of Netty are not
/// available on hosts that mount `/tmp` with `noexec`.
@NullMarked
final class SystemdNotifier {

    static final String VARIABLE = "NOTIFY_SOCKET";

    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;

    private SystemdNotifier() {}

    /// @param socket a path, or `@` and a name in the abstract namespace
    static void ready(String socket, Logger log) {
        try (Arena arena = Arena.ofConfined()) {
            send(address(arena, socket), arena.allocateFrom("READY=1"));
        } catch (Throwable failed) {
            log.warn("cannot report the start to systemd at {}={}: {}", VARIABLE, socket, failed.getMessage());
        }
    }

    /// A `sockaddr_un` without padding, which would be part of an abstract name.
    private static MemorySegment address(Arena arena, String socket) {
        byte[] name = socket.replaceFirst("^@", "\0").getBytes(StandardCharsets.UTF_8);
        MemorySegment address = arena.allocate(Short.BYTES + name.length, Short.BYTES);
        address.set(JAVA_SHORT, 0, (short) AF_UNIX);
        address.asSlice(Short.BYTES).copyFrom(MemorySegment.ofArray(name));
        return address;
    }

    private static void send(MemorySegment address, MemorySegment text) throws Throwable {
        MethodHandle open = function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
        MethodHandle sendTo = function("sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
        int socket = (int) open.invokeExact(AF_UNIX, SOCK_DGRAM, 0);
        if (socket < 0) {
            throw new IOException("cannot open a Unix socket");
        }
        long sent = (long) sendTo.invokeExact(socket, text, text.byteSize() - 1, 0, address, (int) address.byteSize());
        function("close", JAVA_INT, JAVA_INT).invoke(socket);
        if (sent < 0) {
            throw new IOException("the socket does not exist or refuses the message");
        }
    }
}
