package dev.rumor.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A file in `deploy/grafana/dashboards`.
public record GrafanaDashboard(String file, JsonNode json) {

    /// @param panel the title of the panel
    /// @param expression in PromQL, with values for the variables of Grafana
    public record Query(String dashboard, String panel, String expression) {}

    public static List<GrafanaDashboard> all() {
        try (Stream<Path> files = Files.list(Checkout.ROOT.resolve("deploy/grafana/dashboards"))) {
            return files.sorted().map(GrafanaDashboard::read).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static GrafanaDashboard read(Path file) {
        return new GrafanaDashboard(file.getFileName().toString(), new ObjectMapper().readTree(file.toFile()));
    }

    /// All panels except rows.
    List<JsonNode> panels() {
        List<JsonNode> panels = new ArrayList<>();
        json.path("panels").forEach(panels::add);
        panels.removeIf(each -> each.path("type").asString().equals("row"));
        return panels;
    }

    List<JsonNode> variables() {
        List<JsonNode> variables = new ArrayList<>();
        json.path("templating").path("list").forEach(variables::add);
        return variables;
    }

    /// The queries of the panels and of the variables.
    ///
    /// @param job the value of the variable `$job`
    public List<Query> queries(String job) {
        List<Query> queries = new ArrayList<>();
        for (JsonNode panel : panels()) {
            panel.path("targets")
                    .forEach(target -> queries.add(query(
                            panel.path("title").asString(), target.path("expr").asString(), job)));
        }
        for (JsonNode variable : variables()) {
            if (variable.path("type").asString().equals("query")) {
                String values = variable.path("query").path("query").asString();
                String series = values.replaceFirst("label_values\\((.*), (\\w+)\\)", "count by ($2) ($1)");
                queries.add(query(variable.path("name").asString(), series, job));
            }
        }
        return queries;
    }

    private Query query(String panel, String expression, String job) {
        String filled = expression
                .replace("$__rate_interval", "20s")
                .replace("$job", job)
                .replace("$namespace", "")
                .replace("$node", ".*");
        if (filled.isEmpty() || filled.contains("$")) {
            throw new AssertionError(file + ": " + panel + ": empty expression or unknown variable: " + expression);
        }
        return new Query(file, panel, filled);
    }
}
