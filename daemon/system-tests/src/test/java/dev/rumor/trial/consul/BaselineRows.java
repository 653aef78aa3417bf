package dev.rumor.trial.consul;

import dev.rumor.bench.HttpLoad;
import dev.rumor.bench.KeyServer;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/// Sends the same requests to two builds of Rumor.
record BaselineRows(List<KeyServer> rumor, List<KeyServer> baseline, Rounds rounds) {

    private static final int KEYS_PER_CLIENT = 1_000;

    List<Row> measure() throws Exception {
        String value = HttpLoad.newValue(ConsulTrial.VALUE_BYTES);
        rumor.getFirst().put(RequestRows.READ_KEY, value);
        baseline.getFirst().put(RequestRows.READ_KEY, value);
        int clients = ConsulTrial.CLIENTS;
        return List.of(
                compare("`GET`", 10, cluster -> RequestRows.gets(cluster.getFirst(), value)),
                compare("`PUT` of " + clients + " keys", 50, cluster -> RequestRows.puts(cluster, clients)),
                compare("`PUT` of 1 key", 5, cluster -> RequestRows.puts(cluster, 1)),
                compare("`PUT` of " + clients * KEYS_PER_CLIENT + " keys", 16, BaselineRows::spreadPuts));
    }

    /// The history can skip none of these writes.
    private static Rounds.Measurement spreadPuts(List<KeyServer> cluster) {
        int[] counts = new int[ConsulTrial.CLIENTS];
        IntFunction<String> keys = client -> "spread/" + client + "/" + counts[client]++ % KEYS_PER_CLIENT;
        int bytes = ConsulTrial.VALUE_BYTES;
        return duration -> HttpLoad.put(cluster.getFirst(), cluster, bytes, counts.length, duration, keys)
                .perSecond();
    }

    private Row compare(String name, int warmUps, Function<List<KeyServer>, Rounds.Measurement> load) throws Exception {
        Rounds.Measurement[] both = {load.apply(rumor), load.apply(baseline)};
        new Rounds(warmUps, rounds.duration()).alternate(both);
        double[][] figures = rounds.alternate(both);
        return Row.of(name + ", per second", figures[0], "baseline", figures[1], Row.Target.ratioAtLeast(0.95));
    }
}
