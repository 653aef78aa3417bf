package dev.rumor.workbench.nodes;

import dev.rumor.workbench.TestWorkload;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import tools.jackson.databind.JsonNode;

/// Floods, and also sends all values to a random peer periodically. This is wasteful, but tolerates every
/// network fault.
final class GossipingNode extends FloodingNode {

    private static final Duration PERIOD = Duration.ofMillis(400);

    private SplittableRandom random;

    GossipingNode(TestWorkload workload) {
        super(workload);
    }

    @Override
    void onWrite(Map<String, JsonNode> newValues) {
        super.onWrite(newValues);
        startGossip();
    }

    @Override
    void onReceive(String from, Map<String, JsonNode> newValues) {
        startGossip();
    }

    private void startGossip() {
        if (random == null) {
            random = new SplittableRandom(name().hashCode());
            sendToRandomPeer();
        }
    }

    private void sendToRandomPeer() {
        sendValues(peers().get(random.nextInt(peers().size())), values());
        environment().after(PERIOD, this::sendToRandomPeer);
    }
}
