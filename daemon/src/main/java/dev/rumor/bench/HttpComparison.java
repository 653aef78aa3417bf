package dev.rumor.bench;

import dev.rumor.bench.Benchmark.Round;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Reads and writes keys over HTTP on a daemon and on [BareHttpServer] in turn. The processes run during all
/// rounds, so that their JVMs keep the compiled code.
@NullMarked
final class HttpComparison {

    static final int CLIENTS = 32;

    /// The number of measurements in a round: three loads on two servers.
    static final int MEASUREMENTS = 6;

    private static final String KEY = "read/key";

    private final BenchPlan plan;
    private final String value;
    private final List<KeyServer> daemons;
    private final KeyServer netty;

    /// Starts the servers. They stop with the other `processes`.
    HttpComparison(BenchPlan plan, Processes processes) throws IOException, InterruptedException {
        this.plan = plan;
        this.value = HttpLoad.newValue(plan.payload());
        this.daemons =
                HttpDaemons.start(processes, plan.nodes(), name -> plan.nodeSettings(name, processes::directory));
        this.netty = BareHttpServer.start(processes, daemons.getFirst(), KEY, value);
    }

    /// @param step receives the name of each measurement before its start
    void measure(Round round, Consumer<String> step) throws IOException, InterruptedException {
        step.accept("Rumor, GET");
        get(daemons.getFirst(), round.rumor());
        step.accept("bare Netty, GET");
        get(netty, round.reference());
        for (Metric metric : List.of(Metric.PUTS, Metric.SINGLE_PUTS)) {
            int clients = metric == Metric.PUTS ? CLIENTS : 1;
            step.accept("Rumor, PUT");
            round.rumor().put(metric, put(daemons.getFirst(), daemons, clients));
            step.accept("bare Netty, PUT");
            round.reference().put(metric, put(netty, List.of(), clients));
        }
    }

    private void get(KeyServer server, Map<Metric, Double> figures) throws IOException {
        HttpLoad.get(server, KEY, value, CLIENTS, plan.warmUp());
        HttpLoad.Result result = HttpLoad.get(server, KEY, value, CLIENTS, plan.duration());
        figures.put(Metric.GETS, result.perSecond());
        figures.put(Metric.GET_P99, result.p99Millis());
        figures.put(Metric.CPU_PER_GET, result.cpuMicros());
    }

    private double put(KeyServer server, List<KeyServer> replicas, int clients)
            throws IOException, InterruptedException {
        HttpLoad.put(server, List.of(), plan.payload(), clients, plan.warmUp());
        return HttpLoad.put(server, replicas, plan.payload(), clients, plan.duration())
                .perSecond();
    }
}
