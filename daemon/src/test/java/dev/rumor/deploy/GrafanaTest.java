package dev.rumor.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/// Checks the files in `deploy/grafana/dashboards`. `ComposeIT` runs their queries.
class GrafanaTest {

    static Stream<GrafanaDashboard> all() {
        return GrafanaDashboard.all().stream();
    }

    @ParameterizedTest
    @MethodSource("all")
    void theUidOfADashboardIsItsFileName(GrafanaDashboard dashboard) {
        assertThat(dashboard.json().path("uid").asString())
                .isEqualTo("rumor-" + dashboard.file().replace(".json", ""));
        assertThat(dashboard.json().path("schemaVersion").asInt()).isPositive();
        assertThat(dashboard.json().path("title").asString()).startsWith("Rumor");
    }

    @ParameterizedTest
    @MethodSource("all")
    void everyPanelHasAnIdATitleAUnitAndADescription(GrafanaDashboard dashboard) {
        assertThat(dashboard.json().path("panels").findValuesAsString("id")).doesNotHaveDuplicates();
        assertThat(dashboard.panels()).allSatisfy(panel -> {
            assertThat(panel.path("title").asString()).isNotBlank();
            assertThat(panel.path("description").asString()).endsWith(".");
            assertThat(panel.findValuesAsString("unit")).hasSize(1);
            assertThat(panel.path("targets")).isNotEmpty();
        });
    }

    /// The user selects the data source when importing the dashboard.
    @ParameterizedTest
    @MethodSource("all")
    void everyQueryUsesTheSelectedDataSource(GrafanaDashboard dashboard) {
        List<JsonNode> sources = Stream.concat(
                        dashboard.json().path("panels").findValues("datasource").stream(),
                        dashboard.json().path("templating").findValues("datasource").stream())
                .toList();
        assertThat(sources)
                .isNotEmpty()
                .allSatisfy(source -> assertThat(source.path("uid").asString()).isEqualTo("${datasource}"));
        assertThat(dashboard.variables().getFirst().path("type").asString()).isEqualTo("datasource");
    }

    @ParameterizedTest
    @MethodSource("all")
    void panelsDoNotOverlap(GrafanaDashboard dashboard) {
        Map<String, String> titles = new HashMap<>();
        for (JsonNode panel : dashboard.json().path("panels")) {
            JsonNode position = panel.path("gridPos");
            assertThat(position.path("x").asInt() + position.path("w").asInt()).isBetween(1, 24);
            for (int x = 0; x < position.path("w").asInt(); x++) {
                for (int y = 0; y < position.path("h").asInt(); y++) {
                    String cell = (position.path("x").asInt() + x) + ":"
                            + (position.path("y").asInt() + y);
                    String title = panel.path("title").asString();
                    assertThat(titles.put(cell, title))
                            .as(title + " overlaps another panel")
                            .isNull();
                }
            }
        }
    }
}
