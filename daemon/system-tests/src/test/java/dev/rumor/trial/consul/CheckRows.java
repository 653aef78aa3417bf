package dev.rumor.trial.consul;

import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import dev.rumor.trial.consul.Row.Target;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/// The cost of health checks, and the time until their result is known everywhere.
record CheckRows(Agents.Pair agents, Processes processes, Rounds rounds) {

    private static final Pattern RECORDS = Pattern.compile("(?m)^rumor_records_broadcast_total\\S* (\\S+)");
    private static final Pattern BYTES =
            Pattern.compile("(?m)^rumor_frame_bytes_total\\{direction=\"out\".*party=\"peer\"\\S* (\\S+)");

    private record Traffic(double[] records, double[] bytesPerSecond) {}

    List<Row> steady(int count) throws Exception {
        Agents rumor = agents.rumor();
        int nodes = rumor.api().size();
        try (WebServerProcess web = WebServerProcess.start(processes)) {
            double before = sum(RECORDS);
            for (int k = 0; k < count; k++) {
                rumor.register(k % nodes, web.registration("steady", "steady" + k));
            }
            rumor.secondsUntilPassing(nodes, "steady", count);
            if (sum(RECORDS) == before || sum(BYTES) == 0) {
                throw new IOException("the metrics do not count the changes of services");
            }
            Traffic with = traffic();
            for (int k = 0; k < count; k++) {
                rumor.deregister(k % nodes, "steady" + k);
            }
            Traffic without = traffic();
            String name = count + " steady checks: ";
            // The gossip rounds have random times, so their bytes differ between two periods.
            Target similar = Target.ratioAtMost(2);
            return List.of(
                    Row.of(name + "records written", with.records(), Target.atMost(0, "records")),
                    Row.of(
                            name + "bytes per second between members",
                            with.bytesPerSecond(),
                            "no checks",
                            without.bytesPerSecond(),
                            similar));
        }
    }

    /// Starts after the receipts of the last change.
    private Traffic traffic() throws Exception {
        Thread.sleep(rounds.duration().multipliedBy(2));
        double records = sum(RECORDS);
        double bytes = sum(BYTES);
        Duration period = rounds.duration().multipliedBy(8);
        Thread.sleep(period);
        return new Traffic(
                new double[] {sum(RECORDS) - records}, new double[] {(sum(BYTES) - bytes) * 1e9 / period.toNanos()});
    }

    private double sum(Pattern metric) throws IOException, InterruptedException {
        double sum = 0;
        for (Address each : agents.rumor().metrics()) {
            sum += metric.matcher(Agents.send(each, "GET", "/metrics", "").body())
                    .results()
                    .mapToDouble(line -> Double.parseDouble(line.group(1)))
                    .sum();
        }
        return sum;
    }

    List<Row> killedWebServer() throws Exception {
        double[][] figures = rounds.alternate(_ -> kill(agents.rumor()), _ -> kill(agents.consul()));
        String name = "killed web server until it is gone from DNS and health on all nodes, interval 1 s, s";
        return List.of(Row.of(name, figures[0], "Consul", figures[1], Target.atMost(2, "s")));
    }

    private double kill(Agents cluster) throws Exception {
        int nodes = cluster.api().size();
        try (WebServerProcess web = WebServerProcess.start(processes)) {
            cluster.register(nodes - 1, web.registration("web", "web"));
            cluster.secondsUntilPassing(nodes, "web", 1);
        }
        double seconds = cluster.secondsUntilPassing(nodes, "web", 0);
        cluster.deregister(nodes - 1, "web");
        return seconds;
    }
}
