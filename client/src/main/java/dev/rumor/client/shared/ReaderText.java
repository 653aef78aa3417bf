package dev.rumor.client.shared;

import dev.rumor.client.KeyUsage;
import dev.rumor.client.text.ShortList;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Names the readers of a key in a message.
@NullMarked
public final class ReaderText {

    private static final int MAX_NAMES = 5;

    private ReaderText() {}

    /// Says who reads the key, and how to remove a reader. Exports come last, because they block no deployment.
    public static String advice(KeyUsage usage) {
        List<String> names = Stream.of(false, true)
                .flatMap(exports -> describe(usage.hosts().stream(), exports))
                .toList();
        return (names.isEmpty() ? "'rumor usage KEY' shows its readers" : "it is read by " + abridge(names))
                + "; to remove a reader that does not use the key, run 'rumor usage KEY --forget CLIENT --host HOST'"
                + " with the right 'set'";
    }

    /// The clients on these hosts that have listed all keys.
    public static String exports(KeyUsage usage, List<String> hosts) {
        List<String> names = describe(usage.hosts().stream().filter(host -> hosts.contains(host.name())), true)
                .toList();
        return names.isEmpty() ? "clients on " + abridge(hosts) : abridge(names);
    }

    private static Stream<String> describe(Stream<KeyUsage.Host> hosts, boolean exports) {
        return hosts.flatMap(host -> host.clients().stream()
                .filter(client -> exports == (client.key().isEmpty() && client.kind() == KeyUsage.Kind.READ))
                .map(client -> describe(client, host.name())));
    }

    private static String describe(KeyUsage.Client client, String host) {
        return TerminalText.escape(
                "'" + client.name() + "' on " + host + " (" + client.kind().label() + " of " + client.key()
                        + (client.isPrefix() ? "*" : "") + " at " + Timestamps.format(client.lastRead()) + ")");
    }

    public static String abridge(List<String> names) {
        return ShortList.first(MAX_NAMES, names);
    }
}
