package dev.rumor.trial;

import dev.rumor.bench.HttpDaemons;
import dev.rumor.bench.KeyServer;
import dev.rumor.bench.Processes;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Measures the CPU time of programs, including their launcher. No other child of this process may end meanwhile.
@NullMarked
final class CpuCost {

    /// Linux reports CPU time in ticks of this length, on each common processor.
    private static final double TICK_MILLIS = 10;

    /// A tick is too long to measure a single command.
    private static final int REPETITIONS = 4;

    private CpuCost() {}

    /// Returns the mean milliseconds of a command that must succeed.
    static double ofCommand(Processes processes, String... command) throws IOException, InterruptedException {
        double before = millisOfEndedChildren();
        for (int k = 0; k < REPETITIONS; k++) {
            processes.run(processes.rumor(), command);
        }
        return (millisOfEndedChildren() - before) / REPETITIONS;
    }

    /// Returns the milliseconds of two new daemons, until the second one serves a key that was set on the first.
    static double ofStart(Processes processes, AdminFiles files) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(processes.directory(), "start");
        String bearer = Token.read(files.token()).bearer();
        double before = millisOfEndedChildren();
        List<KeyServer> servers = HttpDaemons.start(processes, 2, name -> {
            Map<String, String> settings = new HashMap<>(files.settings());
            settings.put("data-dir", directory.resolve(name).toString());
            return settings;
        });
        servers.getFirst().withBearer(bearer).put("key", "value");
        servers.getLast().withBearer(bearer).awaitValue("key", "value");
        // A clean stop would count as a part of the start.
        servers.forEach(each -> each.process().destroyForcibly());
        processes.close();
        return millisOfEndedChildren() - before;
    }

    /// The fields `cutime` and `cstime` in proc_pid_stat(5).
    private static double millisOfEndedChildren() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(afterName[13]) + Long.parseLong(afterName[14])) * TICK_MILLIS;
    }
}
