package dev.rumor.workbench.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.workbench.RunResult;
import dev.rumor.workbench.Scheduler;
import dev.rumor.workbench.Workbench;
import dev.rumor.workbench.WorkbenchSettings;
import dev.rumor.workbench.command.ProcessNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("processes")
class ProcessNodeTest {

    @TempDir
    private Path logs;

    @Test
    void nodesCanBeProcesses() {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        RunResult result = run(List.of(
                java,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                StdioMain.class.getName(),
                "ECHO"));
        assertThat(result.errors()).isEmpty();
        assertThat(result.operations()).isNotEmpty();
        assertThat(result.availability()).isEqualTo(1);
        assertThat(result.initDuration()).isPositive();
        assertThat(result.residentBytes()).isGreaterThan(1 << 20);
        assertThat(ProcessHandle.current()
                        .descendants()
                        .filter(each -> each.info().commandLine().orElse("").contains("Stdio")))
                .isEmpty();
    }

    @Test
    void theErrorOfAnEndedProcessNamesItsLog() {
        RunResult result = run(List.of("sh", "-c", "exit 3"));
        assertThat(result.errors())
                .first()
                .asString()
                .contains("exited with status 3")
                .contains(logs.toString());
        assertThat(result.operations()).isEmpty();
    }

    @Test
    void theErrorForAMissingProgramNamesIt() {
        assertThat(run(List.of("/nowhere/node")).errors()).first().asString().contains("/nowhere/node");
    }

    private RunResult run(List<String> command) {
        return Workbench.run(
                WorkbenchSettings.of("--workload echo --nodes 2 --rate 50 --time-limit 1 --no-deadlines"),
                1,
                Scheduler.real(),
                name -> new ProcessNode(name, command, logs.resolve(name + ".log")));
    }
}
