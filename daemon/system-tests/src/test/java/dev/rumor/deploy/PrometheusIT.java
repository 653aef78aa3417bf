package dev.rumor.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `deploy/prometheus` with promtool (Debian: package prometheus).
@Tag("http")
class PrometheusIT {

    private static final String ALERTS = "deploy/prometheus/alerts.yaml";
    private static final String EXAMPLES = "deploy/prometheus/alerts_test.yaml";

    @Test
    void promtoolAcceptsTheConfiguration(@TempDir Path directory) throws IOException {
        // promtool checks that these files exist.
        Files.createFile(directory.resolve("metrics.token"));
        Files.createFile(directory.resolve("ca.crt"));
        Files.writeString(directory.resolve("alerts.yaml"), Checkout.read(ALERTS));
        Path copy = Files.writeString(
                directory.resolve("prometheus.yaml"),
                Checkout.read("deploy/prometheus/prometheus.yaml").replaceAll("/run/(secrets/)?rumor/", ""));

        assertThat(ExternalTool.required("promtool")
                        .run("", "check", "config", "--lint=all", "--lint-fatal", copy.toString()))
                .contains("is valid prometheus config file syntax", "32 rules found");
    }

    @Test
    void noShippedFileTurnsTheVerificationOff() {
        for (String file : List.of(
                "prometheus/prometheus.yaml",
                "kubernetes/servicemonitor.yaml",
                "helm/rumor/templates/servicemonitor.yaml")) {
            assertThat(Checkout.read("deploy/" + file)).doesNotContainPattern("(?i)insecure_?skip");
        }
    }

    @Test
    void alertsFireAsInTheExamples() {
        assertThat(ExternalTool.required("promtool").run("", "test", "rules", EXAMPLES))
                .endsWith("SUCCESS");
    }

    @Test
    void alertsLastAsInTheExamplesOfSeveralDays() {
        assertThat(ExternalTool.required("promtool")
                        .run("", "test", "rules", "deploy/prometheus/alerts_days_test.yaml"))
                .endsWith("SUCCESS");
    }

    @Test
    void everyAlertHasExamplesInWhichItFiresAndDoesNotFire() {
        List<String> alerts = names(Checkout.read(ALERTS), "- alert: (\\w+)");
        String examples = Checkout.read(EXAMPLES);
        assertThat(names(examples, "alertname: (\\w+)\\n +exp_alerts:")).containsAll(alerts);
        assertThat(names(examples, "alertname: (\\w+)(?!\\n +exp_alerts:|\\w)")).containsAll(alerts);
    }

    private static List<String> names(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
