package dev.rumor.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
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

    /// With a range query, the panel would show the last value of a dead cluster as the current one. Without the
    /// mapping, a missing value would have the colour of the lowest threshold, which is usually green.
    @ParameterizedTest
    @MethodSource("all")
    void aSingleValueIsCurrentOrShownAsMissing(GrafanaDashboard dashboard) {
        assertThat(dashboard.panels())
                .filteredOn(panel -> panel.path("type").asString().equals("stat"))
                .isNotEmpty()
                .allSatisfy(panel -> {
                    assertThat(panel.path("targets"))
                            .allMatch(target -> target.path("instant").asBoolean(false)
                                    && !target.path("range").asBoolean(true));
                    JsonNode missing = panel.at("/fieldConfig/defaults/mappings/0/options");
                    assertThat(missing.path("match").asString()).isEqualTo("null+nan");
                    assertThat(missing.at("/result/text").asString()).isEqualTo("No data");
                    assertThat(missing.at("/result/color").asString()).isEqualTo("text");
                });
    }

    /// Several values would mix clusters. Without the label `namespace`, Grafana selects the empty value.
    @ParameterizedTest
    @MethodSource("all")
    void everySeriesOfAPanelBelongsToOneJobAndOneNamespace(GrafanaDashboard dashboard) {
        assertThat(dashboard.variables())
                .filteredOn(variable -> variable.path("name").asString().matches("job|namespace"))
                .hasSize(2)
                .noneMatch(variable -> variable.path("includeAll").asBoolean()
                        || variable.path("multi").asBoolean());
        Pattern unselected =
                Pattern.compile("\\b(up|(rumor|jvm|process)_\\w+)\\b(?!\\{job=\"\\$job\",namespace=\"\\$namespace\")");
        assertThat(dashboard.json().path("panels").findValuesAsString("expr"))
                .isNotEmpty()
                .allSatisfy(expression -> assertThat(expression).doesNotContainPattern(unselected));
    }

    /// In spite of its name, `rumor_records_broadcast_total` also counts changes of keys and internal records.
    @Test
    void panelsAboutBroadcastsCountOnlyBroadcasts() {
        assertThat(all().flatMap(dashboard -> dashboard.queries("rumor").stream()))
                .filteredOn(query -> query.panel().toLowerCase(Locale.ROOT).contains("broadcast"))
                .isNotEmpty()
                .allSatisfy(query -> assertThat(query.expression())
                        .contains("rumor_broadcasts_total")
                        .doesNotContain("rumor_records"));
    }
}
