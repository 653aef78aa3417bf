package dev.rumor.trial.consumers;

import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import dev.rumor.trial.JetStreamCluster;
import dev.rumor.trial.MachineDescription;
import dev.rumor.trial.ScratchDirectory;
import dev.rumor.trial.consul.Rounds;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Reads the same records in each way, first as a stored backlog, and then while another client sends them. The rate
/// of such a live flood includes the time to store the records.
@Command(name = "consumer-rate", description = "Compare a consumer with a plain reader, and with NATS JetStream.")
public final class ConsumerRateTrial implements Callable<Integer> {

    private static final double MIN_SHARE_OF_READER = 0.8;

    @Option(names = "--nats", description = "Also measure NATS JetStream.")
    private boolean measuresNats;

    @Option(names = "--records", paramLabel = "N", description = "Records of each round (1000000; 200000 with --nats).")
    private Optional<Integer> count = Optional.empty();

    @Option(names = "--payload", paramLabel = "BYTES", description = "Size of each record (${DEFAULT-VALUE}).")
    private int payloadBytes = 64;

    @Option(names = "--rounds", paramLabel = "N", description = "Number of measured rounds (15; 5 with --nats).")
    private Optional<Integer> rounds = Optional.empty();

    @Option(names = "--warm-up", paramLabel = "N", description = "Number of rounds before them (5; 2 with --nats).")
    private Optional<Integer> warmUpRounds = Optional.empty();

    @Option(names = "--rumor", paramLabel = "FILE", description = "The launcher of Rumor (that of this checkout).")
    private Path launcher = Path.of("rumor");

    @Option(names = "--nats-server", paramLabel = "FILE", description = "The program of NATS (${DEFAULT-VALUE}).")
    private Path natsServer = Path.of("/usr/sbin/nats-server");

    @Option(names = "--nats-batch", paramLabel = "N", description = "Records of each pull (${DEFAULT-VALUE}).")
    private int natsBatch = 4_096;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        NumberedRecords records = new NumberedRecords(count.orElse(measuresNats ? 200_000 : 1_000_000), payloadBytes);
        checkOptions(records);
        List<Servers> all = new ArrayList<>();
        try (ScratchDirectory scratch = ScratchDirectory.of("consumer-rate");
                Processes processes =
                        new Processes(List.of(launcher.toAbsolutePath().toString()), scratch.path())) {
            Runtime.getRuntime().addShutdownHook(new Thread(processes::close));
            try {
                start(processes, all);
                out().printf("%,d records of %,d bytes; median (range) of the rounds%n", records.count(), payloadBytes);
                for (Servers each : all) {
                    each.publish(records);
                }
                boolean isMet = report("backlog", measure(all, records, false));
                return report("live", measure(all, records, true)) && isMet ? 0 : 1;
            } finally {
                all.forEach(Servers::close);
            }
        }
    }

    private void checkOptions(NumberedRecords records) {
        if (measuresNats && !Files.isExecutable(natsServer)) {
            throw new ParameterException(
                    spec.commandLine(),
                    natsServer + " not found; install the package nats-server, or use --nats-server");
        }
        if (records.count() < 1 || rounds.orElse(1) < 1 || natsBatch < 1 || warmUpRounds.orElse(0) < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--records, --rounds and --nats-batch must be at least 1, and --warm-up 0");
        }
        if (payloadBytes < NumberedRecords.INDEX_BYTES) {
            throw new ParameterException(spec.commandLine(), "--payload must be at least 8, not " + payloadBytes);
        }
    }

    private void start(Processes processes, List<Servers> all) throws Exception {
        out().println(MachineDescription.of(processes.directory()));
        all.add(new RumorServers(processes, Map.of()));
        out().println("Rumor: three daemons on disk, with TLS and a token");
        if (measuresNats) {
            JetStreamServers nats = new JetStreamServers(processes, natsServer, natsBatch, JetStreamCluster.REPLICAS);
            all.add(nats);
            out().printf("NATS %s: three replicas on disk, without TLS, pulls of %,d%n", nats.version(), natsBatch);
        }
    }

    /// Returns the records per second of each reader in each round.
    private Map<String, double[]> measure(List<Servers> all, NumberedRecords records, boolean isLive) throws Exception {
        Map<String, Rounds.Measurement> readers = new LinkedHashMap<>();
        for (Servers servers : all) {
            servers.readers().forEach((label, each) -> readers.put(label, _ -> run(servers, each, records, isLive)));
        }
        Rounds.Measurement[] measurements = readers.values().toArray(Rounds.Measurement[]::new);
        // The number of records ends a round, not a duration.
        new Rounds(warmUpRounds.orElse(measuresNats ? 2 : 5), Duration.ZERO).alternate(measurements);
        double[][] rates = new Rounds(rounds.orElse(measuresNats ? 5 : 15), Duration.ZERO).alternate(measurements);
        Map<String, double[]> byLabel = new LinkedHashMap<>();
        readers.keySet().forEach(label -> byLabel.put(label, rates[byLabel.size()]));
        return byLabel;
    }

    private static double run(Servers servers, Servers.Reader reader, NumberedRecords records, boolean isLive)
            throws Exception {
        Servers.Reading reading = reader.prepare(!isLive);
        long start = System.nanoTime();
        FutureTask<Long> end = new FutureTask<>(() -> {
            reading.read(records);
            return System.nanoTime();
        });
        Thread.ofPlatform().name("reader").daemon().start(end);
        if (isLive) {
            servers.publish(records);
        }
        double rate = records.count() * 1e9 / (end.get() - start);
        reading.finish();
        return rate;
    }

    private boolean report(String load, Map<String, double[]> rates) {
        rates.forEach((label, each) -> out().printf(
                        "%s, %s: %s records/s%n",
                        load, label, MedianAndRange.of(each).text("%,.0f")));
        double[] consumer = rates.remove(RumorServers.CONSUMER);
        MedianAndRange share = Ratios.of(consumer, rates.remove(RumorServers.READER));
        boolean isMet = share.median() >= MIN_SHARE_OF_READER;
        out().printf(
                        "%s, consumer / reader: %s; target of at least %s: %s%n",
                        load, share.text("%.2f"), MIN_SHARE_OF_READER, Ratios.verdict(isMet));
        return (!measuresNats || isAhead(load, consumer, rates)) && isMet;
    }

    private boolean isAhead(String load, double[] consumer, Map<String, double[]> nats) {
        Map.Entry<String, double[]> best = nats.entrySet().stream()
                .max(Comparator.comparingDouble(
                        each -> MedianAndRange.of(each.getValue()).median()))
                .orElseThrow();
        MedianAndRange lead = Ratios.of(consumer, best.getValue());
        boolean isMet = lead.median() > 1;
        out().printf(
                        "%s, consumer / %s: %s; target of more than 1: %s%n",
                        load, best.getKey(), lead.text("%.2f"), Ratios.verdict(isMet));
        return isMet;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
