package dev.rumor.workbench.nodes;

import dev.rumor.workbench.MaelstromMessage;
import dev.rumor.workbench.NodeUnderTest;
import dev.rumor.workbench.TestWorkload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A naive node for all workloads: it sends each new value to all other nodes once. The workbench is tested with
/// this node and its subclasses.
class FloodingNode implements NodeUnderTest {

    static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final TestWorkload workload;
    private final List<String> peers = new ArrayList<>();
    private final Map<String, JsonNode> values = new LinkedHashMap<>();
    private Environment environment;
    private String name = "";
    private boolean isKilled;

    FloodingNode(TestWorkload workload) {
        this.workload = workload;
    }

    @Override
    public final void start(Environment newEnvironment) {
        environment = newEnvironment;
        environment.started();
    }

    @Override
    public final void kill() {
        isKilled = true;
    }

    @Override
    public final void receive(Supplier<String> line) {
        try {
            if (!isKilled) {
                handle(MaelstromMessage.parse(line.get()));
            }
        } catch (MaelstromMessage.InvalidMessageException invalid) {
            throw new IllegalStateException("invalid line from the workbench: " + line.get(), invalid);
        }
    }

    private void handle(MaelstromMessage message) {
        ObjectNode body = message.body();
        switch (body.path("type").asString()) {
            case "init" -> init(message);
            case "topology" -> reply(message, JSON.objectNode());
            case "echo" -> reply(message, JSON.objectNode().set("echo", body.path("echo")));
            case "generate" -> reply(message, JSON.objectNode().put("id", newId()));
            case "broadcast" -> write(message, body.path("message"));
            case "add" -> write(message, body.path(workload == TestWorkload.G_SET ? "element" : "delta"));
            case "read" -> reply(message, readReply());
            case "txn" -> transact(message);
            case "send" -> {
                JsonNode value = body.deepCopy().retain("key", "msg");
                int offset = log(value.path("key").asString()).size();
                write(message, value, JSON.objectNode().put("offset", offset));
            }
            case "poll" -> {
                ObjectNode logs = JSON.objectNode();
                body.path("offsets").propertyNames().forEach(key -> logs.set(key, log(key)));
                reply(message, JSON.objectNode().set("msgs", logs));
            }
            case "values" -> receiveValues(message.src(), body.path("values"));
            default ->
                sendMessage(
                        message.src(), JSON.objectNode().put("type", "error").put("code", 10));
        }
    }

    private void init(MaelstromMessage init) {
        name = init.body().path("node_id").asString();
        init.body().path("node_ids").forEach(each -> peers.add(each.asString()));
        peers.remove(name);
        reply(init, JSON.objectNode());
    }

    private void write(MaelstromMessage message, JsonNode value) {
        write(message, value, JSON.objectNode());
    }

    private void write(MaelstromMessage message, JsonNode value, ObjectNode reply) {
        String id = newId();
        values.put(id, value);
        reply(message, reply);
        onWrite(Map.of(id, value));
    }

    /// Each transaction is a value: an object with the new values of the registers. The last one that has arrived
    /// wins, so the nodes only agree if there is no latency.
    private void transact(MaelstromMessage message) {
        ObjectNode writes = JSON.objectNode();
        ArrayNode results = JSON.arrayNode();
        for (JsonNode operation : message.body().path("txn")) {
            String key = operation.path(1).asString();
            if (operation.path(0).asString().equals("w")) {
                writes.set(key, operation.path(2));
            }
            results.addArray().add(operation.path(0)).add(operation.path(1)).add(readRegister(key, writes));
        }
        write(message, writes, JSON.objectNode().set("txn", results));
    }

    private ArrayNode log(String key) {
        ArrayNode log = JSON.arrayNode();
        for (JsonNode each : readValues()) {
            if (each.path("key").asString().equals(key)) {
                log.add(JSON.arrayNode().add(log.size()).add(each.path("msg")));
            }
        }
        return log;
    }

    private JsonNode readRegister(String key, ObjectNode ownWrites) {
        List<JsonNode> writes = new ArrayList<>(readValues());
        writes.add(ownWrites);
        return writes.reversed().stream()
                .filter(each -> each.has(key))
                .map(each -> each.path(key))
                .findFirst()
                .orElse(JSON.nullNode());
    }

    private void receiveValues(String from, JsonNode received) {
        Map<String, JsonNode> newValues = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> each : received.properties()) {
            if (values.putIfAbsent(each.getKey(), each.getValue()) == null) {
                newValues.put(each.getKey(), each.getValue());
            }
        }
        if (!newValues.isEmpty()) {
            onReceive(from, newValues);
        }
    }

    // --- overridden by other nodes

    String newId() {
        return name + "/" + values.size() + "/" + environment.now();
    }

    /// Called when a client has written a value to this node.
    void onWrite(Map<String, JsonNode> newValues) {
        peers.forEach(peer -> sendValues(peer, newValues));
    }

    /// Called when another node has sent values that are new to this node.
    void onReceive(String from, Map<String, JsonNode> newValues) {}

    List<JsonNode> readValues() {
        return List.copyOf(values.values());
    }

    void reply(MaelstromMessage request, ObjectNode body) {
        if (!body.has("type")) {
            body.put("type", request.body().path("type").asString() + "_ok");
        }
        body.set("in_reply_to", request.body().path("msg_id"));
        sendMessage(request.src(), body);
    }

    // --- used by other nodes

    final void sendValues(String peer, Map<String, JsonNode> someValues) {
        ObjectNode all = JSON.objectNode().setAll(someValues);
        sendMessage(peer, JSON.objectNode().put("type", "values").set("values", all));
    }

    final void sendMessage(String dest, ObjectNode body) {
        if (!isKilled) {
            environment.send(new MaelstromMessage(name, dest, body).toLine(0));
        }
    }

    final Environment environment() {
        return environment;
    }

    final String name() {
        return name;
    }

    final List<String> peers() {
        return peers;
    }

    final Map<String, JsonNode> values() {
        return values;
    }

    private ObjectNode readReply() {
        if (workload == TestWorkload.BROADCAST || workload == TestWorkload.G_SET) {
            String field = workload == TestWorkload.BROADCAST ? "messages" : "value";
            return JSON.objectNode().set(field, JSON.arrayNode().addAll(readValues()));
        }
        return JSON.objectNode()
                .put("value", readValues().stream().mapToLong(JsonNode::asLong).sum());
    }
}
