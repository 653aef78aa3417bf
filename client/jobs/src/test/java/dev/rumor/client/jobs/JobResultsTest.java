package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyScope;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyWrites;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.internal.Contents;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JobResultsTest {

    private JobReport.Result sent;

    private final JobResults results = new JobResults(
            new JobReport(
                    false,
                    "/jobs/web.toml",
                    "/web",
                    List.of("web/"),
                    List.of(),
                    JobReport.Result.NONE,
                    Optional.empty(),
                    JobReport.Activity.IDLE,
                    JobReport.Flags.NONE),
            report -> sent = report.result());

    private static KeyState state(String cursor, String... keys) {
        Map<String, KeyValue> values = new TreeMap<>();
        for (String key : keys) {
            int number = values.size() + 1;
            RecordId id = new RecordId("n1~k3f9x2", number);
            values.put(
                    key,
                    new Contents.OfKeyValue(
                                    key,
                                    new byte[0],
                                    id,
                                    Instant.ofEpochMilli(number),
                                    Optional.empty(),
                                    false,
                                    KeyAttributes.NONE)
                            .result());
        }
        KeyWrites writes =
                new KeyWrites(new TreeMap<>(values), Map.of(), Map.of(), Set.of(), List.of(""), Optional.empty());
        return new KeyState(String.join(" ", keys), new TreeMap<>(), true, cursor, cursor, 0, writes, null);
    }

    private void succeed(KeyState state, String... unlisted) {
        results.finished(
                state,
                new JobUpdater.Outcome(
                        Optional.empty(), "", KeyScope.all(List.of()), true, "", true, Set.of(unlisted)));
    }

    @Test
    void keysThatReturnDuringAnAttemptAreNotAppliedYet() {
        results.received(state("1", "web/a"));
        succeed(state("1", "web/a"));
        results.received(state("2", "web/a"));
        assertThat(sent.cursor()).isEqualTo("2");

        results.received(state("3", "web/a", "web/bad"));
        results.received(state("4", "web/a"));
        assertThat(sent.cursor()).isEqualTo("2");
        succeed(state("3", "web/a", "web/bad"));
        assertThat(sent.cursor()).isEqualTo("3");
        assertThat(sent.isBehind()).isTrue();
        succeed(state("4", "web/a"));
        assertThat(sent.cursor()).isEqualTo("4");
    }

    @Test
    void anUnsignedKeyIsNotInstalled() {
        results.received(state("1", "web/a", "web/unsigned"));
        succeed(state("1", "web/a", "web/unsigned"), "web/unsigned");

        assertThat(sent.installed().orElseThrow().key()).isEqualTo("web/a");
    }
}
