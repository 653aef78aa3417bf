package dev.rumor.workbench.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import dev.rumor.workbench.RunResult;
import dev.rumor.workbench.Scheduler;
import dev.rumor.workbench.Workbench;
import dev.rumor.workbench.WorkbenchSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests processes of `./rumor maelstrom` with all workloads.
@Tag("trials")
class WorkbenchIT {

    private static final Path RUMOR = Checkout.ROOT.resolve("rumor");

    @TempDir
    Path logs;

    @Test
    void processesSupportAllWorkloads() {
        List<String> workloads = List.of(
                "echo", "unique-ids", "broadcast", "g-set", "g-counter", "pn-counter", "txn-rw-register", "kafka");
        List<RunResult> results = workloads.parallelStream().map(this::run).toList();
        assertThat(results).allSatisfy(result -> {
            assertThat(result.errors()).as(result.toString()).isEmpty();
            assertThat(result.operations()).as(result.toString()).hasSizeGreaterThan(20);
        });
        assertThat(IntStream.range(0, 2).mapToLong(k -> results.get(k).serverMessages()))
                .as("messages between nodes for echo and unique ids")
                .containsOnly(0L);
        assertThat(Stream.of(results.get(2), results.get(3)))
                .as("broadcast and g-set send messages and lose no values")
                .allMatch(result -> result.serverMessages() > 0 && result.lost() == 0);
    }

    private RunResult run(String workload) {
        return Workbench.run(
                WorkbenchSettings.of("--workload " + workload + " --nodes 2 --rate 20 --time-limit 2 --no-deadlines"),
                1,
                Scheduler.real(),
                name -> new ProcessNode(
                        name, List.of(RUMOR.toString(), "maelstrom"), logs.resolve(workload + "-" + name + ".log")));
    }
}
