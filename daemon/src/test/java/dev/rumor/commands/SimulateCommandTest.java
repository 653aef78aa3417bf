package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.CommandLineSetup;
import dev.rumor.client.cli.common.Stdio;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulateCommandTest {

    private static final String SMALL = "--nodes 8 --rate 20 --duration 3s --delay 5ms --seed 7";

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(String arguments) {
        out.reset();
        err.reset();
        Stdio stdio = Stdio.of(new ByteArrayInputStream(new byte[0]), out, err);
        return CommandLineSetup.configure(SimulateCommand.commandLine(stdio), stdio)
                .execute(arguments.split(" "));
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private String jsonWithoutRealTime(String arguments) {
        assertThat(run(arguments)).isZero();
        return out().replaceAll(",\"wall_[a-z_]+\":[0-9.E-]+", "");
    }

    @Test
    void theTableContainsTheResult() {
        assertThat(run(SMALL)).isZero();
        assertThat(out())
                .startsWith("8 nodes, 3 s, seed 7: ")
                .contains("TIME UNTIL", "half of the nodes", "99 % of the nodes", "all nodes", "--wait all")
                .contains("1.00 for each delivery", "no partition, no crash", "no violation")
                .contains("PER NODE AND SECOND", "push", "gossip", "receipts");
        assertThat(err()).isEmpty();
    }

    @Test
    void theSameSeedGivesTheSameJsonExceptForRealTime() throws IOException {
        String faults = SMALL + " --loss 5% --partition 1s..2s --crash 25% --json";
        String first = jsonWithoutRealTime(faults);
        assertThat(first)
                .startsWith("{\"nodes\":8,")
                .contains("\"time_to_reach_ms\"", "\"crashes\":2", "\"complete\":true");
        Path report = directory.resolve("report.html");
        assertThat(jsonWithoutRealTime(faults + " --report " + report)).isEqualTo(first);
        assertThat(jsonWithoutRealTime(faults.replace("--seed 7", "--seed 8"))).isNotEqualTo(first);
        assertThat(Files.readString(report))
                .contains("8 nodes, ", "\"partitions\":[{\"from\":1.0,\"to\":2.0}]")
                .doesNotContain("\"the data of the report\"", "http://", "https://", "src=");
    }

    @Test
    void theReportContainsTheCommandWithAllOptions() throws IOException {
        Path report = directory.resolve("report.html");
        assertThat(run(""
                        + "--report " + report + " --nodes 5 --duration 2s --partition 0s..1s --partition 1500ms..2s "
                        + "--join"))
                .isZero();
        assertThat(Files.readString(report))
                .contains("\"rumor simulate --nodes 5 --fanout 3 --gossip-interval 1s --rate 10 --payload "
                        + "100B --loss 0% --delay 1ms --disk 1ms --partition 0s..1s,1500ms..2s --crash 0% "
                        + "--duration 2s --seed 1 --join\"");
    }

    @Test
    void eachPairOfZonesHasItsDelay() throws IOException {
        String zones = "--nodes 3 --duration 3s --zones 3 --zone-delay 20ms --zone-delay z3-z1=30ms";
        Path report = directory.resolve("report.html");

        assertThat(run(zones + " --report " + report)).isZero();

        assertThat(out())
                .containsPattern("half of the nodes have a record +21 ms")
                .containsPattern("all nodes have it .* 31 ms\n")
                .containsPattern("BETWEEN ZONES +NODES +COPIES PER RECORD +RECEIVED +SENT\nz1 +1 +1.00 ")
                .containsPattern("\nall +3 +1.00 ");
        assertThat(Files.readString(report)).contains("--zones 3 --zone-delay 20ms,z3-z1=30ms\"");
        assertThat(jsonWithoutRealTime(zones + " --json"))
                .contains("\"between_zones\":{\"copies_per_record\":1.0,\"bytes\":")
                .contains("{\"name\":\"z2\",\"nodes\":1,\"copies_per_record\":1.0,\"bytes_received\":");
    }

    @Test
    void theBandwidthBetweenZonesDelaysLargeRecords() {
        assertThat(run("--nodes 2 --duration 9s --rate 1 --payload 100KiB --zones 2 --zone-bandwidth 1MiB"))
                .isZero();
        assertThat(out()).containsPattern("all nodes have it +139 ms");
    }

    @Test
    void withoutZonesTheResultMentionsNone() {
        assertThat(jsonWithoutRealTime(SMALL + " --json")).doesNotContain("zone");
        assertThat(run(SMALL)).isZero();
        assertThat(out()).doesNotContainIgnoringCase("zone");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --zones 1                                   | --zones: must be 2 to 100, not '1'
        --zones 9                                   | --zones must not exceed --nodes, which is 8
        --zone-delay 40ms                           | --zone-delay needs --zones
        --zone-bandwidth 1MiB                       | --zone-bandwidth needs --zones
        --zones 2 --zone-delay z1=4ms               | such as 40ms, 30ms..50ms or z1-z2=40ms, not 'z1=4ms'
        --zones 2 --zone-delay z1-z2=11s            | --zone-delay: must be 0ms to 10s
        --zones 2 --zone-delay z1-z3=4ms            | --zone-delay: there is no zone 'z3'; the zones are z1 to z2
        --zones 2 --zone-delay z1-z1=4ms            | names one zone twice; use --delay within a zone
        --zones 2 --zone-delay 4ms,5ms              | --zone-delay: there are two delays for all zones
        --zones 2 --zone-delay z1-z2=4ms,z2-z1=5ms  | --zone-delay: there are two delays for z1-z2
        --zones 2 --zone-bandwidth 1MiB --no-links  | --zone-bandwidth and --no-links cannot be combined
        """)
    void invalidZonesAreRefused(String arguments, String message) {
        assertThat(run(SMALL + " " + arguments)).isEqualTo(2);
        assertThat(err()).contains(message);
    }

    @Test
    void aRolloutReachesAllNodes() {
        assertThat(run("--nodes 8 --duration 15s --rollout 1,50%,all --soak 2s"))
                .isZero();
        assertThat(out()).contains("rollout    completed after ", "staged on  8 nodes", "per node on average");
    }

    @Test
    void aRolloutThatTheNodeRefusesIsAUsageError() {
        assertThat(run(SMALL + " --rollout " + "1,".repeat(32) + "all")).isEqualTo(2);
        assertThat(err()).contains("--rollout: a rollout has 1 to 32 stages, not 33");
    }

    @Test
    void anUnfinishedRolloutIsNotReportedAsCompleted() {
        assertThat(jsonWithoutRealTime(SMALL + " --rollout 2,all --soak 1m --json"))
                .contains("\"rollout\":{\"state\":\"running\"", "\"staged_nodes\":2,");
    }

    @ParameterizedTest
    @CsvSource({"some, 'is not a stage'", "tag:canary, cannot select by tag", "all --no-links, cannot be combined"})
    void anInvalidRolloutIsRefused(String arguments, String message) {
        assertThat(run(SMALL + " --rollout " + arguments)).isEqualTo(2);
        assertThat(err()).contains(message);
    }

    @Test
    void allOutputsStateThatTheDetectorWasNotSimulated() throws IOException {
        Path report = directory.resolve("report.html");

        assertThat(run(SMALL + " --detect-after 1500ms --report " + report)).isZero();

        assertThat(out())
                .contains("detector    not simulated, and its traffic is omitted; nodes learn of faults after 1.5 s\n")
                .containsPattern("\nmembers +0\\.");
        String fields = "\"detector_simulated\":false,\"detect_after_ms\":1500";
        assertThat(Files.readString(report)).contains("--seed 7 --detect-after 1500ms\"", fields);
        assertThat(jsonWithoutRealTime(SMALL + " --detect-after 1500ms --json")).contains(fields);
        assertThat(jsonWithoutRealTime(SMALL + " --json")).doesNotContain("detect");
        assertThat(run(SMALL)).isZero();
        assertThat(out()).doesNotContain("detector");
    }

    @ParameterizedTest
    @CsvSource({
        "--nodes 8 --detect-after 0",
        "--nodes 8 --detect-after 30s",
        "--nodes 9 --detect-after 2s --zones 3",
        "--nodes 8 --detect-after 2s --join",
        "--nodes 70 --detect-after 2s"
    })
    void withoutTheDetectorAllRecordsArriveAndTheRunIsRepeatable(String cluster) {
        String faults = cluster + " --rate 5 --duration 8s --loss 2% --crash 25% --partition 1s..6s --json";

        String first = jsonWithoutRealTime(faults);

        assertThat(first).contains("\"complete\":true").doesNotContain("\"records\":0,", "\"checks\":0,");
        assertThat(jsonWithoutRealTime(faults)).isEqualTo(first);
    }

    @Test
    void aRolloutNeedsNoDetector() {
        assertThat(run("--nodes 8 --duration 15s --rollout 1,50%,all --soak 2s --detect-after 2s"))
                .isZero();
        assertThat(out()).contains("rollout    completed after ", "staged on  8 nodes");
    }

    @Test
    void committedVersionsArePrintedOnRequest() {
        assertThat(run(SMALL + " --versions")).isZero();
        assertThat(out().lines()).anyMatch(line -> line.matches("committed version 3 on 8/8 nodes in [0-9.]+ ms"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --nodes 0                      | --nodes: must be 1 to 20000, not '0'
        --nodes 20001                  | --nodes: must be 1 to 20000, not '20001'
        --fanout 65                    | --fanout: must be 1 to 64, not '65'
        --rate -1                      | --rate: must be 0 to 100000, not '-1'
        --loss 5                       | --loss: must be 0% to 90%, not '5'
        --loss 91%                     | --loss: must be 0% to 90%, not '91%'
        --crash 101%                   | --crash: must be 0% to 100%, not '101%'
        --delay 11s                    | --delay: must be 0ms to 10s, or a range such as 10ms..30ms, not '11s'
        --delay 30ms..10ms             | --delay: must be 0ms to 10s, or a range such as 10ms..30ms, not '30ms..10ms'
        --partition 60s..30s           | --partition: must be a time range such as 30s..60s, not '60s..30s'
        --partition 30s                | --partition: must be a time range such as 30s..60s, not '30s'
        --duration 0s                  | --duration: must be 1s to 24h, in ms, s, m, h or d, not '0s'
        --partition 20s..31s           | --partition ends after 31.0 s, but --duration is 30 s
        --no-links --nodes 66          | --no-links allows at most 65 nodes, not 66
        --no-links --join --nodes 10   | --join and --no-links cannot be combined
        --detect-after 31s             | --detect-after: must be 0ms to 30s, not '31s'
        --detect-after 2               | --detect-after: must be 0ms to 30s, not '2'
        --detect-after 2s --no-links --nodes 9 | --detect-after and --no-links cannot be combined
        --json --versions              | --json and --versions cannot be combined
        --rate 100000 --duration 1m    | --rate and --duration give 6000000 records, and the limit is 1000000
        """)
    void anInvalidOptionIsRefused(String arguments, String message) {
        assertThat(run(arguments)).isEqualTo(2);
        assertThat(err().lines().findFirst()).contains("rumor: " + message);
        assertThat(out()).isEmpty();
    }

    @Test
    void aReportThatCannotBeWrittenIsRefusedBeforeTheSimulation() {
        assertThat(run(SMALL + " --report " + directory.resolve("no/such/place.html")))
                .isEqualTo(2);
        assertThat(err())
                .startsWith("rumor: --report: the directory " + directory.resolve("no/such") + " does not exist\n");
        assertThat(run(SMALL + " --report " + directory)).isEqualTo(2);
        assertThat(err()).contains("rumor: --report: " + directory + " is a directory\n");
        assertThat(out()).isEmpty();
    }
}
