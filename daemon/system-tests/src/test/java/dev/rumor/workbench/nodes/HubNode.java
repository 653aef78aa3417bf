package dev.rumor.workbench.nodes;

import dev.rumor.workbench.TestWorkload;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// Sends new values to `n0`, which collects them for a time window and sends them to all nodes. Lost messages
/// are not repaired.
final class HubNode extends FloodingNode {

    private final Duration window;
    private final Map<String, JsonNode> collected = new LinkedHashMap<>();

    HubNode(Duration window) {
        super(TestWorkload.BROADCAST);
        this.window = window;
    }

    @Override
    void onWrite(Map<String, JsonNode> newValues) {
        if (name().equals("n0")) {
            collect(newValues);
        } else {
            sendValues("n0", newValues);
        }
    }

    @Override
    void onReceive(String from, Map<String, JsonNode> newValues) {
        if (name().equals("n0")) {
            collect(newValues);
        }
    }

    private void collect(Map<String, JsonNode> newValues) {
        if (collected.isEmpty()) {
            environment().after(window, this::flush);
        }
        collected.putAll(newValues);
    }

    private void flush() {
        peers().forEach(peer -> sendValues(peer, collected));
        collected.clear();
    }
}
