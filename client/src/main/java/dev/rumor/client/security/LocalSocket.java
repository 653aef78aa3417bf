package dev.rumor.client.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/// A Unix socket next to the local token of a node on Linux. Commands use it instead of the port, because TLS and the
/// [Handshake] need more than half of the time of a new process.
///
/// The socket has the permissions and gives the rights of the local token, so the client sends no credentials. The node
/// sends the [#greeting], and the client protocol follows.
@NullMarked
public final class LocalSocket {

    public static final String FILE = "local.sock";

    private static final int GREETING_BYTES = 32;

    /// Names the network namespace of this process. In a container, the same address can belong to another node.
    public static byte[] greeting() throws IOException {
        Path namespace = Files.readSymbolicLink(Path.of("/proc/self/ns/net"));
        return Arrays.copyOf(Encoding.utf8(namespace.toString()), GREETING_BYTES);
    }

    private LocalSocket() {}
}
