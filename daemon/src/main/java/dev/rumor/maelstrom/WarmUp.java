package dev.rumor.maelstrom;

import dev.rumor.host.ProtocolNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Runs a small cluster without any output, so that the JVM loads and compiles the code before the first
/// request. The cluster runs in virtual time. It is small, because Maelstrom waits at most ten seconds until all
/// nodes have started.
final class WarmUp {

    private static final List<String> NAMES =
            IntStream.rangeClosed(1, 3).mapToObj(k -> "n" + k).toList();

    private static final int ROUNDS = 2;

    /// A placeholder for the name of the recipient.
    private static final String NAME = "NAME";

    private static final String INIT = """
        {"type":"init","msg_id":1,"node_id":"NAME","node_ids":["%s"]}\
        """.replace("%s", String.join("\",\"", NAMES));
    private static final List<String> REQUESTS = List.of("""
        {"type":"topology","msg_id":2,"topology":{"n1":["n2"],"n2":["n1"]}}\
        """, """
        {"type":"echo","msg_id":3,"echo":{"a":[1,null,"b"]}}\
        """, """
        {"type":"generate","msg_id":4}\
        """, """
        {"type":"add","msg_id":7,"element":"a"}\
        """, """
        {"type":"add","msg_id":8,"delta":-1}\
        """, """
        {"type":"read","msg_id":9}\
        """, """
        {"type":"txn","msg_id":10,"txn":[["r",1,null],["w",1,6]]}\
        """, """
        {"type":"send","msg_id":11,"key":"a","msg":1}\
        """, """
        {"type":"send","msg_id":12,"key":"b","msg":1}\
        """, """
        {"type":"poll","msg_id":13,"offsets":{"a":0}}\
        """, """
        {"type":"commit_offsets","msg_id":14,"offsets":{"a":0}}\
        """, """
        {"type":"list_committed_offsets","msg_id":15,"keys":["a"]}\
        """);
    private static final String BROADCAST = """
        {"type":"broadcast","msg_id":5,"message":1}\
        """;
    private static final String READ = """
        {"type":"read","msg_id":6}\
        """;
    private static final int ALARMS = 12;

    private final Map<String, MaelstromHost> hosts = new TreeMap<>();
    private final Deque<String> lines = new ArrayDeque<>();
    private long now;

    /// @param out receives all output lines
    private WarmUp(MaelstromHost.Options options, Consumer<String> out) {
        for (String each : NAMES) {
            hosts.put(
                    each,
                    new MaelstromHost(
                            options,
                            1,
                            settings -> new ProtocolNode(settings, new SplittableRandom(1)),
                            out.andThen(lines::add),
                            ignored -> {}));
        }
    }

    static void run(MaelstromHost.Options options) {
        run(options, ignored -> {});
    }

    static void run(MaelstromHost.Options options, Consumer<String> out) {
        WarmUp warmUp = new WarmUp(options, out);
        warmUp.request(INIT);
        for (int k = 0; k < ROUNDS; k++) {
            warmUp.request(BROADCAST);
            warmUp.request(READ);
            warmUp.runAlarms();
        }
        REQUESTS.forEach(request -> warmUp.request(NAMES.getFirst(), request));
        warmUp.runAlarms();
    }

    private void runAlarms() {
        for (int k = 0; k < ALARMS; k++) {
            wake();
        }
    }

    private void request(String request) {
        NAMES.forEach(name -> request(name, request));
    }

    private void request(String name, String request) {
        hosts.get(name).receive(Envelope.line("c1", name, new JsonValue.Raw(request.replace(NAME, name))), now);
        deliverLines();
    }

    private void wake() {
        MaelstromHost next = hosts.values().stream()
                .min((a, b) -> Long.compare(a.nextAlarm(), b.nextAlarm()))
                .orElseThrow();
        if (next.nextAlarm() != Long.MAX_VALUE) {
            now = next.nextAlarm();
            next.wake(now);
            deliverLines();
        }
    }

    private void deliverLines() {
        for (String line = lines.poll(); line != null; line = lines.poll()) {
            MaelstromHost host = hosts.get(recipient(line));
            if (host != null) {
                host.receive(line, now);
            }
        }
    }

    /// Parses a line that [Envelope#line] has written.
    private static String recipient(String line) {
        return line.split("\"", 9)[7];
    }
}
