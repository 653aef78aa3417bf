package dev.rumor.workbench;

import static dev.rumor.workbench.MaelstromMessage.JSON;

import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The requests of clients, and the rules for their replies.
public enum TestWorkload {
    ECHO("echo"),
    UNIQUE_IDS("generate"),
    BROADCAST("broadcast"),
    G_SET("add"),
    G_COUNTER("add"),
    PN_COUNTER("add"),
    TXN_RW_REGISTER("txn"),
    KAFKA("send");

    /// The number of registers or logs.
    private static final int KEYS = 10;

    private static final int MAX_TRANSACTION_LENGTH = 4;

    /// @param field the field of the request that contains the value; if it is empty, the request contains the
    ///     fields of the value
    /// @param replyField the only field that the reply must contain besides its type, or empty
    public record Request(String type, String field, JsonNode value, String replyField) {

        boolean isRead() {
            return type.equals("read")
                    || type.equals("poll")
                    || type.equals("txn") && !value.toString().contains("\"w\"");
        }

        ObjectNode body() {
            ObjectNode body = JSON.objectNode().put("type", type);
            if (field.isEmpty()) {
                return value instanceof ObjectNode fields ? body.setAll(fields) : body;
            }
            return body.set(field, value);
        }

        /// The reason why Maelstrom's schema rejects this reply.
        Optional<String> invalidReply(ObjectNode reply) {
            if (!reply.path("type").asString().equals(type + "_ok")) {
                return Optional.of("its type is not " + type + "_ok");
            }
            if (!replyField.isEmpty() && !reply.has(replyField)) {
                return Optional.of("its key '" + replyField + "' is missing");
            }
            if (reply.has("msg_id") && !reply.path("msg_id").isIntegralNumber()) {
                return Optional.of("its msg_id is not a whole number");
            }
            return reply.properties().stream()
                    .map(Map.Entry::getKey)
                    .filter(key -> !key.equals("type")
                            && !key.equals("in_reply_to")
                            && !key.equals("msg_id")
                            && !key.equals(replyField))
                    .findFirst()
                    .map(key -> "its key '" + key + "' is not allowed");
        }
    }

    /// A request and its outcome. Times are in nanoseconds of the scheduler.
    /// @param isFinalRead whether the operation belongs to the final reads after the recovery
    public record Operation(
            Request request,
            int node,
            boolean isFinalRead,
            long invokedNanos,
            long completedNanos,
            Outcome outcome,
            JsonNode result) {

        public enum Outcome {
            OK,
            /// It certainly had no effect.
            FAILED,
            /// It may have had an effect: there was no reply, or an error that does not exclude it.
            UNKNOWN
        }

        public boolean isOk() {
            return outcome == Outcome.OK;
        }

        boolean isOkRead() {
            return isOk() && request.isRead();
        }
    }

    private final String writeType;

    TestWorkload(String writeType) {
        this.writeType = writeType;
    }

    /// @param number makes the value unique
    Request randomRequest(long number, RandomGenerator random) {
        if (hasReads() && this != TXN_RW_REGISTER && random.nextBoolean()) {
            return read();
        }
        return switch (this) {
            case ECHO -> new Request(writeType, "echo", JSON.stringNode("Please echo " + number), "echo");
            case UNIQUE_IDS -> new Request(writeType, "", null, "id");
            case BROADCAST -> new Request(writeType, "message", JSON.numberNode(number), "");
            case G_SET -> new Request(writeType, "element", JSON.numberNode(number), "");
            case G_COUNTER -> new Request(writeType, "delta", JSON.numberNode(random.nextInt(5)), "");
            case PN_COUNTER -> new Request(writeType, "delta", JSON.numberNode(random.nextInt(10) - 5), "");
            case TXN_RW_REGISTER -> randomTransaction(number, random);
            case KAFKA -> {
                ObjectNode message = JSON.objectNode().put("key", "k" + random.nextInt(KEYS));
                yield new Request(writeType, "", message.put("msg", number), "offset");
            }
        };
    }

    private static Request randomTransaction(long number, RandomGenerator random) {
        ArrayNode operations = JSON.arrayNode();
        int length = random.nextInt(1, MAX_TRANSACTION_LENGTH + 1);
        for (int k = 0; k < length; k++) {
            int key = random.nextInt(KEYS);
            if (random.nextBoolean()) {
                operations.addArray().add("r").add(key).addNull();
            } else {
                operations.addArray().add("w").add(key).add(MAX_TRANSACTION_LENGTH * number + k);
            }
        }
        return new Request("txn", "txn", operations, "txn");
    }

    /// Reads everything that a node has stored.
    Request read() {
        if (this == TXN_RW_REGISTER) {
            ArrayNode operations = JSON.arrayNode();
            IntStream.range(0, KEYS)
                    .forEach(key -> operations.addArray().add("r").add(key).addNull());
            return new Request("txn", "txn", operations, "txn");
        }
        if (this == KAFKA) {
            ObjectNode offsets = JSON.objectNode();
            IntStream.range(0, KEYS).forEach(key -> offsets.put("k" + key, 0));
            return new Request("poll", "offsets", offsets, "msgs");
        }
        return new Request("read", "", null, this == BROADCAST ? "messages" : "value");
    }

    boolean hasReads() {
        return this != ECHO && this != UNIQUE_IDS;
    }

    boolean isSet() {
        return this == BROADCAST || this == G_SET;
    }

    boolean isCounter() {
        return this == G_COUNTER || this == PN_COUNTER;
    }

    /// Whether the error code means that the request had no effect. Like in Maelstrom, g-set and the counters
    /// ignore the code.
    boolean isDefiniteError(int code) {
        return !isCounter() && this != G_SET && (code == 1 || code >= 10 && code <= 30 && code != 13);
    }

    /// If the outcome of such a request is unknown, it counts as failed, because it changes nothing.
    boolean isIdempotent(Request request) {
        return this == BROADCAST && request.isRead();
    }

    /// Whether a client continues after an operation with an unknown outcome. In other workloads, a new client
    /// replaces it, so that a late reply is not received.
    boolean keepsClient() {
        return this == UNIQUE_IDS || this == TXN_RW_REGISTER;
    }
}
