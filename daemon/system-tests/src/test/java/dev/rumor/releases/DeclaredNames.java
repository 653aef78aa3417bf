package dev.rumor.releases;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Finds the names in the descriptions that a program publishes.
final class DeclaredNames {

    private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? ");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (rumor_\\w+) (\\w+)");

    /// The values of these labels depend on the installation.
    private static final Set<String> VARIABLE_LABELS = Set.of("cluster", "node", "member", "version");

    private DeclaredNames() {}

    static List<String> ofAlerts(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "alerts*.yaml")) {
            for (Path file : files) {
                new YAMLMapper().readTree(file).findValuesAsString("alert").forEach(each -> names.add("alert " + each));
            }
        }
        return names;
    }

    /// @param text in the format of Prometheus
    static List<String> ofMetrics(String text) {
        List<String> names = new ArrayList<>();
        TYPE.matcher(text).results().forEach(type -> names.add("metric " + type.group(1) + " is " + type.group(2)));
        // These metrics appear only after a garbage collection.
        SAMPLE.matcher(text.replaceAll("(?m)^jvm_gc_pause.*", "")).results().forEach(sample -> {
            String metric = sample.group(1);
            names.add("metric " + metric);
            LABEL.matcher(String.valueOf(sample.group(2))).results().forEach(label -> {
                boolean isFixed = metric.startsWith("rumor_") && !VARIABLE_LABELS.contains(label.group(1));
                names.add("metric " + metric + " " + label.group(1) + (isFixed ? "=" + label.group(2) : ""));
            });
        });
        return names;
    }

    /// `OpenApiIT` checks that the description matches the daemon. It also contains rare responses and fields.
    static List<String> ofOpenApi(String yaml) {
        JsonNode api = new YAMLMapper().readTree(yaml);
        List<String> names = new ArrayList<>();
        api.get("paths")
                .forEachEntry((path, operations) -> operations.forEachEntry((method, operation) -> {
                    String route = "route " + method.toUpperCase(Locale.ROOT) + " " + path;
                    names.add(route);
                    names.add(route + " operation "
                            + operation.path("operationId").asString());
                    for (JsonNode each : operation.path("parameters")) {
                        JsonNode parameter = resolve(api, each);
                        names.add(route + " " + parameter.get("in").asString() + " "
                                + parameter.get("name").asString());
                    }
                    operation.get("responses").forEachEntry((status, each) -> {
                        JsonNode response = resolve(api, each);
                        names.add(route + " " + status);
                        for (String part : List.of("headers", "content")) {
                            response.path(part)
                                    .propertyNames()
                                    .forEach(name -> names.add(route + " " + status + " " + name));
                        }
                    });
                }));
        api.at("/components/schemas").forEachEntry((name, schema) -> addSchema("schema " + name, schema, names));
        return names;
    }

    private static JsonNode resolve(JsonNode api, JsonNode node) {
        return node.has("$ref") ? api.at(node.get("$ref").asString().substring(1)) : node;
    }

    private static void addSchema(String name, JsonNode schema, List<String> names) {
        names.add(name);
        schema.path("enum").forEach(value -> names.add(name + "=" + value.asString()));
        schema.path("properties").forEachEntry((field, value) -> addSchema(name + "." + field, value, names));
        for (String combination : List.of("oneOf", "anyOf", "allOf")) {
            schema.path(combination).forEach(part -> addSchema(name, part, names));
        }
        if (schema.has("items")) {
            addSchema(name, schema.get("items"), names);
        }
    }
}
