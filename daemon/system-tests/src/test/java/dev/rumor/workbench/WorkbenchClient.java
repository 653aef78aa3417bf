package dev.rumor.workbench;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/// Sends one request at a time. Late replies to earlier requests are ignored.
final class WorkbenchClient {

    private final Scheduler scheduler;
    private final Network network;
    private final String name;
    private long lastId;
    private Consumer<Optional<ObjectNode>> pending;

    /// @param number must be unique
    WorkbenchClient(Scheduler scheduler, Network network, long number) {
        this.scheduler = scheduler;
        this.network = network;
        this.name = "c" + number;
        network.join(name, -1, (message, id) -> receive(message));
    }

    /// @param callback receives the body of the reply, or empty on timeout
    void request(String node, ObjectNode body, Duration timeout, Consumer<Optional<ObjectNode>> callback) {
        long id = ++lastId;
        pending = callback;
        scheduler.after(timeout, () -> {
            if (lastId == id) {
                complete(Optional.empty());
            }
        });
        try {
            network.send(new MaelstromMessage(name, node, body.deepCopy().put("msg_id", id)));
        } catch (MaelstromMessage.InvalidMessageException unknownNode) {
            throw new IllegalStateException("unknown node " + node, unknownNode);
        }
    }

    void close() {
        network.leave(name);
    }

    private void receive(MaelstromMessage message) {
        if (message.body().path("in_reply_to").asLong(-1) == lastId) {
            complete(Optional.of(message.body()));
        }
    }

    private void complete(Optional<ObjectNode> body) {
        Consumer<Optional<ObjectNode>> callback = pending;
        pending = null;
        if (callback != null) {
            callback.accept(body);
        }
    }
}
