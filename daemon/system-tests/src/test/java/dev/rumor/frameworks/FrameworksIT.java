package dev.rumor.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.frameworks.Scenario.Phase;
import dev.rumor.trial.fleet.Sandbox;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Runs the [Scenario] with the caches of Rumor, and with plain local ones. A failed test keeps the directory with its
/// history and the logs of the hosts. `-Dphases=PARTITION,POWER_LOSS` selects faults.
@OneAtATime
@Tag("frameworks")
class FrameworksIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @TempDir
    private Path databaseDirectory;

    @Test
    void noReadIsStaleNoRequestFailsAndPurgesKeepTheirLimits() throws IOException, InterruptedException {
        String faults = Stream.of(Phase.values()).skip(1).map(Phase::name).collect(Collectors.joining(","));

        assertThat(violations("rumor", "NO_FAULT," + System.getProperty("phases", faults)))
                .as("see %s", directory)
                .isEmpty();
    }

    @Test
    void plainLocalCachesAreStaleInEachKindOfApplication() throws IOException, InterruptedException {
        assertThat(violations("local", "NO_FAULT"))
                .as("see %s", directory)
                .allMatch(each -> each.startsWith("stale read"))
                .anyMatch(each -> each.startsWith("stale read at django"))
                .anyMatch(each -> each.startsWith("stale read at spring"))
                .anyMatch(each -> each.startsWith("stale read at node"));
    }

    private List<String> violations(String cache, String phases) throws IOException, InterruptedException {
        List.of("unshare", "nsenter", "ip", "nft", "django-python", "node").forEach(ExternalTool::required);
        StringWriter output = new StringWriter();
        try (Database _ = new Database(databaseDirectory)) {
            List<String> arguments = List.of("" + directory, "" + databaseDirectory, cache, phases);
            int exitCode = Sandbox.run(SandboxMain.class, arguments, new PrintWriter(output));
            System.out.print(output);
            assertThat(exitCode).as("%s%nsee %s", output, directory).isZero();
        }
        return Files.readAllLines(directory.resolve(SandboxMain.VIOLATIONS));
    }
}
