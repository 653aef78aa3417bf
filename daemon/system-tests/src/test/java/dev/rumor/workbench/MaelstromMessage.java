package dev.rumor.workbench;

import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A message of the Maelstrom protocol.
public record MaelstromMessage(String src, String dest, ObjectNode body) {

    static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final Set<String> KEYS = Set.of("id", "src", "dest", "body");

    /// Maelstrom would reject this line.
    public static final class InvalidMessageException extends Exception {
        private static final long serialVersionUID = 1;

        InvalidMessageException(String reason) {
            super(reason);
        }
    }

    /// Checks the message as strictly as Maelstrom: the only allowed keys are `src`, `dest`, `body` and an
    /// integer `id`.
    public static MaelstromMessage parse(String line) throws InvalidMessageException {
        try {
            return of(MAPPER.readTree(line));
        } catch (JacksonException notJson) {
            throw new InvalidMessageException("not JSON (" + notJson.getOriginalMessage() + ")");
        }
    }

    private static MaelstromMessage of(JsonNode node) throws InvalidMessageException {
        if (!(node instanceof ObjectNode envelope)) {
            throw new InvalidMessageException("not a JSON object");
        }
        for (Map.Entry<String, JsonNode> field : envelope.properties()) {
            if (!KEYS.contains(field.getKey())) {
                throw new InvalidMessageException("the key '" + field.getKey() + "' is not allowed");
            }
        }
        if (!envelope.path("src").isString() || !envelope.path("dest").isString()) {
            throw new InvalidMessageException("src and dest must be strings");
        }
        if (envelope.has("id") && !envelope.path("id").isIntegralNumber()) {
            throw new InvalidMessageException("id must be a whole number");
        }
        if (!(envelope.path("body") instanceof ObjectNode body)) {
            throw new InvalidMessageException("body must be an object");
        }
        return new MaelstromMessage(
                envelope.path("src").stringValue(), envelope.path("dest").stringValue(), body);
    }

    /// @param id the number that Maelstrom assigns to the message
    public String toLine(long id) {
        ObjectNode envelope = JSON.objectNode().put("id", id).put("src", src).put("dest", dest);
        return envelope.set("body", body).toString();
    }

    /// Messages of clients have no latency, are never blocked by partitions, and are not counted.
    boolean involvesClient() {
        return src.startsWith("c") || dest.startsWith("c");
    }
}
