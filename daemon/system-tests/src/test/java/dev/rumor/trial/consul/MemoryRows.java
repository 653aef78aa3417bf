package dev.rumor.trial.consul;

import dev.rumor.bench.KeyServer;
import dev.rumor.trial.consul.Row.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// The resident memory of each server.
record MemoryRows(List<KeyServer> rumor, List<KeyServer> consul) {

    private static final Duration IDLE = Duration.ofSeconds(5);

    /// After this time, the JVM has also returned the memory of its compilers.
    private static final Duration SETTLED = Duration.ofSeconds(15);

    private static final Duration LOAD = Duration.ofSeconds(20);
    private static final Duration RECOVERY = Duration.ofMinutes(1);

    /// The servers must not have had a load.
    List<Row> idle() throws IOException, InterruptedException {
        Thread.sleep(IDLE);
        String name = "idle memory with HTTP, " + IDLE.toSeconds() + " s after the start, MiB";
        return List.of(Row.of(name, mebibytes(rumor), "Consul", mebibytes(consul), Target.atMost(97, "MiB")));
    }

    /// The servers must not have had a load.
    List<Row> afterLoad() throws Exception {
        Thread.sleep(SETTLED);
        double[] idle = mebibytes(rumor);
        RequestRows.puts(consul, ConsulTrial.CLIENTS).run(LOAD);
        double[] ofConsul = mebibytes(consul);
        RequestRows.puts(rumor, ConsulTrial.CLIENTS).run(LOAD);
        double[] loaded = mebibytes(rumor);
        Thread.sleep(RECOVERY);
        String name = "memory after " + LOAD.toSeconds() + " s of `PUT`, MiB";
        return List.of(
                Row.of(name, loaded, "Consul", ofConsul, new Target("none", false, _ -> true)),
                Row.of("the same, a minute later", mebibytes(rumor), "idle", idle, Target.ratioAtMost(1.3)));
    }

    private static double[] mebibytes(List<KeyServer> servers) throws IOException {
        double[] sizes = new double[servers.size()];
        for (int k = 0; k < sizes.length; k++) {
            sizes[k] = servers.get(k).residentBytes() / (1 << 20);
        }
        return sizes;
    }
}
