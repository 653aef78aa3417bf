package dev.rumor.maelstrom;

import dev.rumor.host.ProtocolNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Runs several Maelstrom hosts with one client in virtual time. Messages arrive immediately, or not at all if
/// [#dropIf] selects them. Output lines are checked as strictly as Maelstrom checks them.
final class MaelstromCluster {

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private final Map<String, MaelstromHost> hosts = new TreeMap<>();
    private final List<String> names;
    private final List<JsonNode> pending = new ArrayList<>();
    private final List<JsonNode> gossip = new ArrayList<>();
    private final List<JsonNode> replies = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Map<String, Duration> delays = new TreeMap<>();
    private Predicate<JsonNode> isDropped = line -> false;
    private long now;
    private int lastId;

    private MaelstromCluster(int size, MaelstromHost.Options options, int start) {
        names = IntStream.rangeClosed(1, size).mapToObj(k -> "n" + k).toList();
        for (String name : names) {
            int seed = names.size() * start + names.indexOf(name);
            hosts.put(
                    name,
                    new MaelstromHost(
                            options,
                            1_763_600_000_000L,
                            settings -> new ProtocolNode(settings, new SplittableRandom(seed)),
                            this::receive,
                            log::add));
        }
    }

    static MaelstromCluster of(int size) {
        return restarted(size, 1);
    }

    /// The same nodes with the same clock, but another random seed.
    static MaelstromCluster restarted(int size, int start) {
        return new MaelstromCluster(size, options(Optional.empty(), Duration.ZERO), start);
    }

    static MaelstromCluster of(int size, Workload workload) {
        return new MaelstromCluster(size, options(Optional.of(workload), Duration.ZERO), 1);
    }

    static MaelstromCluster of(int size, Duration deliveryBudget) {
        return new MaelstromCluster(size, options(Optional.empty(), deliveryBudget), 1);
    }

    private static MaelstromHost.Options options(Optional<Workload> workload, Duration budget) {
        return new MaelstromHost.Options(workload, budget, Duration.ofSeconds(1), 3);
    }

    /// Initializes all hosts.
    MaelstromCluster init() {
        names.forEach(this::init);
        return this;
    }

    JsonNode init(String name) {
        String all = names.stream().map(each -> '"' + each + '"').toList().toString();
        return request(name, "{'type':'init','node_id':'" + name + "','node_ids':" + all.replace('"', '\'') + "}");
    }

    /// Sends a request and returns the body of the reply. In the request, ' stands for ", and a missing message
    /// id is added.
    JsonNode request(String name, String request) {
        try {
            ObjectNode body = (ObjectNode) JSON.readTree(request.replace('\'', '"'));
            if (!body.has("msg_id")) {
                body.put("msg_id", ++lastId);
            }
            JsonNode reply = send(name, line("c1", name, body.toString()));
            assertEquals(body.get("msg_id"), reply.get("in_reply_to"));
            return reply;
        } catch (JacksonException invalid) {
            throw new IllegalArgumentException(request, invalid);
        }
    }

    /// Sends a line unchanged. Returns null if there is no reply.
    JsonNode send(String name, String line) {
        replies.clear();
        hosts.get(name).receive(line, now);
        deliver();
        if (replies.size() > 1) {
            throw new AssertionError("more than one reply: " + replies);
        }
        return replies.isEmpty() ? null : replies.getFirst().get("body");
    }

    static String line(String src, String dest, String body) {
        return "{\"id\":7,\"src\":\"" + src + "\",\"dest\":\"" + dest + "\",\"body\":" + body + "}";
    }

    private static void assertEquals(JsonNode expected, JsonNode actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError("expected " + expected + ", but was " + actual);
        }
    }

    private void receive(String line) {
        try {
            JsonNode message = JSON.readTree(line);
            assertEquals(JSON.readTree("[\"src\",\"dest\",\"body\"]"), JSON.valueToTree(fields(message)));
            (message.get("dest").asString().startsWith("c") ? replies : pending).add(message);
        } catch (JacksonException invalid) {
            throw new AssertionError("not JSON: " + line, invalid);
        }
    }

    private static List<String> fields(JsonNode message) {
        List<String> names = new ArrayList<>();
        message.propertyNames().forEach(names::add);
        return names;
    }

    private void deliver() {
        while (!pending.isEmpty()) {
            JsonNode message = pending.removeFirst();
            gossip.add(message);
            if (!isDropped.test(message)) {
                String name = message.get("dest").asString();
                long delay = delays.getOrDefault(name, Duration.ZERO).toNanos();
                hosts.get(name).receive(message.toString(), now, new MaelstromHost.Delay(delay, delay));
            }
        }
    }

    void advance(Duration time) {
        long end = now + time.toNanos();
        for (MaelstromHost next = hostWithNextAlarm(); next.nextAlarm() <= end; next = hostWithNextAlarm()) {
            now = Math.max(now, next.nextAlarm());
            next.wake(now);
            deliver();
        }
        now = end;
    }

    private MaelstromHost hostWithNextAlarm() {
        return hosts.values().stream()
                .min(Comparator.comparingLong(MaelstromHost::nextAlarm))
                .orElseThrow();
    }

    /// From now on, the host learns that each message of a peer has waited this long.
    void reportDelay(String name, Duration delay) {
        delays.put(name, delay);
    }

    void dropIf(Predicate<JsonNode> condition) {
        isDropped = condition;
    }

    /// All messages between hosts, including dropped ones.
    List<JsonNode> gossip() {
        return gossip;
    }

    List<String> log() {
        return log;
    }

    List<String> names() {
        return names;
    }
}
