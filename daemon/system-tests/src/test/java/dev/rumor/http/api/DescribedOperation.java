package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// An operation in `openapi.yaml`, as a generated client offers it.
@NullMarked
record DescribedOperation(JsonNode api, JsonNode operation) {

    static Map<String, DescribedOperation> byName(JsonNode api) {
        Map<String, DescribedOperation> all = new TreeMap<>();
        for (JsonNode path : api.get("paths")) {
            path.forEach(each -> all.put(each.get("operationId").asString(), new DescribedOperation(api, each)));
        }
        return all;
    }

    /// The generator uses the first content type. JSON lines that end are described as bytes.
    boolean isStream() {
        return resolve(operation.at("/responses/200"))
                .path("content")
                .propertyStream()
                .limit(1)
                .anyMatch(type -> type.getKey().equals("text/event-stream")
                        || type.getKey().equals("application/x-ndjson")
                                && !type.getValue().path("schema").has("contentSchema"));
    }

    ObjectNode request(JsonNode values) {
        ObjectNode request = JsonMapper.shared()
                .createObjectNode()
                .put("api", operation.at("/tags/0").asString())
                .put("operation", operation.get("operationId").asString());
        ArrayNode arguments = request.putArray("arguments");
        Set<String> unused = new HashSet<>(values.propertyNames());
        for (JsonNode each : operation.path("parameters")) {
            String name = resolve(each).get("name").asString();
            if (unused.remove(name)) {
                arguments
                        .addObject()
                        .put("name", camelCase(name))
                        .put("in", resolve(each).get("in").asString())
                        .set("value", values.get(name));
            }
        }
        if (unused.remove("body")) {
            describeBody(arguments.addObject(), values.get("body"));
        }
        assertThat(unused).as("unknown arguments").isEmpty();
        return request;
    }

    private void describeBody(ObjectNode argument, JsonNode value) {
        JsonNode schema = resolve(operation.get("requestBody")).findValue("schema");
        argument.put("name", "body").put("in", "body").set("value", value);
        if (schema.path("format").asString().equals("binary")) {
            byte[] bytes =
                    value.isBinary() ? value.binaryValue() : value.asString().getBytes(UTF_8);
            argument.put("in", "bytes").put("value", Base64.getEncoder().encodeToString(bytes));
        } else if (schema.at("/items/type").asString("").equals("string")) {
            argument.put("name", "requestBody"); // the generator's name for a list without a model
        } else if (!value.isString()) {
            String model = schema.findValue("$ref").asString().replaceAll(".*/", "");
            argument.put("name", camelCase(model)).put("model", model);
        }
    }

    private static String camelCase(String name) {
        return Character.toLowerCase(name.charAt(0))
                + Pattern.compile("[-_](.)")
                        .matcher(name.substring(1))
                        .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? api.at(node.get("$ref").asString().substring(1)) : node;
    }
}
