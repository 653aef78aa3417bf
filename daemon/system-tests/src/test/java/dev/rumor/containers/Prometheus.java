package dev.rumor.containers;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Queries a running Prometheus server like Grafana does.
///
/// @param address for example `127.0.0.1:9090`
record Prometheus(String address) {

    long targetsUp() {
        return list(get("targets?state=active").path("activeTargets")).stream()
                .filter(target -> target.path("health").asString().equals("up"))
                .count();
    }

    /// The rules of the alerts.
    List<JsonNode> rules() {
        return list(get("rules").path("groups")).stream()
                .flatMap(group -> list(group.path("rules")).stream())
                .toList();
    }

    /// Whether the query currently returns a number.
    boolean hasData(String expression) {
        JsonNode series = get("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .path("result");
        return list(series).stream()
                .map(each -> each.path("value").path(1).asString())
                .anyMatch(value -> !value.equals("NaN"));
    }

    private JsonNode get(String path) {
        URI uri = URI.create("http://" + address + "/api/v1/" + path);
        try (InputStream response = uri.toURL().openStream()) {
            return new ObjectMapper().readTree(response.readAllBytes()).path("data");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<JsonNode> list(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false).toList();
    }
}
