package dev.rumor.releases;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.node.TestTimeout;
import java.beans.Expression;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The class `RumorClient` of any release. Each release has its own class loader, so the calls use reflection.
final class JavaClient implements AutoCloseable {

    /// A daemon closes a connection whose handshake takes longer.
    private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(5);

    private final Object client;

    /// @param library see [Release#newClassLoader]
    JavaClient(ClassLoader library, Host host, Path token) {
        Object address = call(type(library, "Address"), "parse", host.address());
        Object credentials = call(type(library, "Credentials"), "token", token);
        Object options = call(type(library, "ConnectOptions"), "new", TestTimeout.LIMIT, credentials);
        client = connect(type(library, "RumorClient"), address, options);
    }

    /// Repeats only attempts that have exceeded the time limit of the daemon, which happens on an overloaded
    /// machine. The first answer shows that the daemon has completed the handshake too.
    private static Object connect(Class<?> type, Object address, Object options) {
        while (true) {
            long start = System.nanoTime();
            Object client = null;
            try {
                client = call(type, "connect", address, options);
                call(client, "members");
                return client;
            } catch (RuntimeException e) {
                if (client != null) {
                    call(client, "close");
                }
                if (System.nanoTime() - start < HANDSHAKE_LIMIT.toNanos()
                        || !String.valueOf(e.getMessage()).contains("closed the connection")) {
                    throw e;
                }
            }
        }
    }

    /// Returns the id of the record.
    String set(String key, String value) {
        return call(client, "set", key, value.getBytes(UTF_8)).toString();
    }

    /// Returns the id of the record.
    String delete(String key) {
        return call(client, "delete", key).toString();
    }

    /// Returns the id of the record.
    String broadcast(String payload) {
        return call(client, "broadcast", "", payload.getBytes(UTF_8)).toString();
    }

    Map<String, String> keys() {
        Map<String, String> keys = new TreeMap<>();
        for (Object each : (List<?>) call(client, "list", "")) {
            keys.put((String) call(each, "key"), text(call(each, "value")));
        }
        return keys;
    }

    /// Each record as its id, a space, and its payload.
    List<String> records() {
        try (Stream<?> records = (Stream<?>) call(client, "read", "", 0L)) {
            return records.map(each -> call(each, "id") + " " + text(call(each, "payload")))
                    .toList();
        }
    }

    @Override
    public void close() {
        call(client, "close");
    }

    private static String text(Object bytes) {
        return new String((byte[]) bytes, UTF_8);
    }

    private static Class<?> type(ClassLoader library, String name) {
        try {
            return library.loadClass("dev.rumor.client." + name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    /// @param target an object, or a class for static methods and for `new`
    static Object call(Object target, String method, Object... arguments) {
        try {
            return new Expression(target, method, arguments).getValue();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
