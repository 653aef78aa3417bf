package dev.rumor.testcontainers;

import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The ports of one daemon on the host of the engine. Docker would publish them on all interfaces, and would choose new
/// numbers at each start, so that an application could not reconnect.
final class PublishedPorts {

    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_RECENT = 1000;

    /// These ports can appear free, because their container is stopped or has not started yet.
    private static final Deque<Integer> RECENT = new ArrayDeque<>();

    private Map<ExposedPort, Integer> kept = Map.of();
    private Map<ExposedPort, Integer> chosen = Map.of();

    /// Completes the bindings of a new container. An address or a number that the user has set remains.
    ///
    /// @param host the name by which the test reaches the engine
    /// @param system the operating system that the engine reports
    /// @param isReusable leaves the numbers to Docker, because Testcontainers reuses only a container that was
    ///     created with the same bindings
    void bind(Ports ports, String host, @Nullable String system, boolean isReusable) {
        String address = bindAddress(host, system);
        chosen = new HashMap<>(kept);
        ports.getBindings().forEach((port, bindings) -> {
            for (int k = 0; k < bindings.length; k++) {
                String givenAddress = bindings[k].getHostIp();
                String givenPort = bindings[k].getHostPortSpec();
                bindings[k] = new Ports.Binding(
                        givenAddress == null || givenAddress.isEmpty() ? address : givenAddress,
                        !isReusable && (givenPort == null || givenPort.isEmpty())
                                ? chosen.computeIfAbsent(port, each -> freePort())
                                        .toString()
                                : givenPort);
            }
        });
    }

    /// Uses the same numbers for later containers. Until then, each attempt to start gets new ones, because another
    /// program may have taken a port.
    void keep() {
        kept = chosen;
    }

    private static String bindAddress(String host, @Nullable String system) {
        // A test in a container reaches Docker Desktop by a virtual address, which leads to the loopback interface.
        if (system != null && system.contains("Docker Desktop")) {
            return LOOPBACK;
        }
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isAnyLocalAddress() ? LOOPBACK : address.getHostAddress();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot resolve the host of the Docker engine: " + host, e);
        }
    }

    private static synchronized int freePort() {
        while (true) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                int port = socket.getLocalPort();
                if (!RECENT.contains(port)) {
                    RECENT.addLast(port);
                    if (RECENT.size() > MAX_RECENT) {
                        RECENT.removeFirst();
                    }
                    return port;
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot find a free port", e);
            }
        }
    }
}
