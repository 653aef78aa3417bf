package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Compares HTTP responses with the OpenAPI description.
final class OpenApi {

    private static final String LOCATION = "https://rumor.test/openapi.json";
    private static final String JSON = "application/json";
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final JsonNode description;
    private final SchemaRegistry schemas;

    /// The responses that were checked, as in `GET /v1/status 200`.
    private final Set<String> checked = new TreeSet<>();

    OpenApi(String yaml) {
        description = new YAMLMapper().readTree(yaml);
        // A client must accept the fields of later releases, but this release must describe each of its own.
        String json = description.toString().replace("\"additionalProperties\":true", "\"additionalProperties\":false");
        schemas = SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_2020_12, builder -> builder.schemas(Map.of(LOCATION, json)));
    }

    /// All operations, as in `GET /v1/status`.
    Set<String> operations() {
        Set<String> operations = new TreeSet<>();
        description
                .get("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .propertyNames()
                        .forEach(method -> operations.add(method.toUpperCase() + " " + path.getKey())));
        return operations;
    }

    Set<String> checked() {
        return checked;
    }

    /// The names of the query parameters.
    Set<String> queryParameters(String path) {
        Set<String> names = new TreeSet<>();
        for (JsonNode each : description.get("paths").get(path).get("get").path("parameters")) {
            JsonNode parameter = resolve(each);
            if (parameter.get("in").asString().equals("query")) {
                names.add(parameter.get("name").asString());
            }
        }
        return names;
    }

    /// Checks the status, the content type, the body and the headers of a response.
    ///
    /// @param bodies the body, or the data of each event in a stream
    void check(String method, String path, HttpResponse<?> message, List<String> bodies) {
        String type = message.headers().firstValue("content-type").orElseThrow();
        // The description keeps the released names of these two types.
        type = type.replaceFirst("^(text/event-stream|application/x-ndjson); charset=utf-8$", "$1");
        String at = pointer("paths", path, method.toLowerCase(), "responses", String.valueOf(message.statusCode()));
        JsonNode response = description.at(at);
        assertThat(response.isMissingNode()).as("%s is described", at).isFalse();
        if (response.has("$ref")) {
            at = response.get("$ref").asString().substring(1);
            response = description.at(at);
        }
        response.path("headers")
                .propertyNames()
                .forEach(name ->
                        assertThat(message.headers().firstValue(name)).as(name).isPresent());
        assertThat(response.path("content").propertyNames()).as(at).contains(type);
        at += pointer("content", type, "schema");
        at += description.at(at).has("contentSchema") ? "/contentSchema" : "";
        Schema schema = schemas.getSchema(SchemaLocation.of(LOCATION + "#" + at));
        boolean isJson = type.startsWith(JSON) || type.contains("json") || type.equals("text/event-stream");
        for (String body : bodies) {
            String value = isJson ? body : MAPPER.writeValueAsString(body);
            assertThat(schema.validate(value, InputFormat.JSON)).as(body).isEmpty();
        }
        checked.add(method + " " + path + " " + message.statusCode());
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? description.at(node.get("$ref").asString().substring(1)) : node;
    }

    private static String pointer(String... names) {
        StringBuilder pointer = new StringBuilder();
        for (String each : names) {
            pointer.append('/').append(each.replace("~", "~0").replace("/", "~1"));
        }
        return pointer.toString();
    }
}
