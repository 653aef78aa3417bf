package dev.rumor.trial.consumers;

import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import dev.rumor.deploy.Checkout;
import dev.rumor.trial.MachineDescription;
import dev.rumor.trial.ScratchDirectory;
import dev.rumor.trial.consul.Rounds;
import io.nats.client.api.AckPolicy;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Each client consumes the same stored records with a callback. The time includes connecting and the last
/// acknowledgement.
///
/// JetStream gets the easier task in two respects: it needs no TLS, and its clients use the server that leads their
/// consumer. Like the position of Rumor, that of its consumer is on one disk.
@Command(name = "client-rate", description = "Measure the consumers of Python, Node.js and Java, beside JetStream.")
public final class ClientRateTrial implements Callable<Integer> {

    private static final int MIN_RATE = 20_000;
    private static final int NATS_BATCH = 4_096;
    private static final List<String> LANGUAGES = List.of("Python", "Node.js", "Java");

    @Option(names = "--nats", description = "Also measure NATS JetStream. Python must find nats-py.")
    private boolean measuresNats;

    @Option(names = "--records", paramLabel = "N", description = "Records of each round (${DEFAULT-VALUE}).")
    private int count = 200_000;

    @Option(names = "--rounds", paramLabel = "N", description = "Number of measured rounds (${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(names = "--warm-up", paramLabel = "N", description = "Number of rounds before them (${DEFAULT-VALUE}).")
    private int warmUpRounds = 2;

    @Option(names = "--python", paramLabel = "FILE", description = "The program of Python (${DEFAULT-VALUE}).")
    private String python = "python3";

    @Option(names = "--nats-server", paramLabel = "FILE", description = "The program of NATS (${DEFAULT-VALUE}).")
    private Path natsServer = Path.of("/usr/sbin/nats-server");

    @Spec
    private CommandSpec spec;

    /// By the language, and then by the label. The first one of each language is Rumor.
    private final Map<String, Map<String, Servers.Reader>> readers = new LinkedHashMap<>();

    @Override
    public Integer call() throws Exception {
        if (count < 1 || rounds < 1 || warmUpRounds < 0) {
            throw usage("--records and --rounds must be at least 1, and --warm-up 0");
        }
        NumberedRecords records = new NumberedRecords(count, 64);
        List<Servers> all = new ArrayList<>();
        try (ScratchDirectory scratch = ScratchDirectory.of("client-rate");
                Processes processes =
                        new Processes(List.of(Checkout.ROOT.resolve("rumor").toString()), scratch.path())) {
            Runtime.getRuntime().addShutdownHook(new Thread(processes::close));
            try {
                if (measuresNats) {
                    checkNats(processes);
                }
                out().println(MachineDescription.of(processes.directory()));
                all.add(startRumor(processes));
                if (measuresNats) {
                    all.add(startNats(processes));
                }
                for (Servers each : all) {
                    each.publish(records);
                }
                out().printf("%,d stored records of 64 bytes; median (range) of the rounds%n", count);
                boolean isMet = true;
                for (String language : LANGUAGES) {
                    isMet &= measure(language, records);
                }
                return isMet ? 0 : 1;
            } finally {
                all.forEach(Servers::close);
            }
        }
    }

    private void checkNats(Processes processes) throws InterruptedException {
        if (!Files.isExecutable(natsServer)) {
            throw usage(natsServer + " not found; install the package nats-server, or use --nats-server");
        }
        if (!Files.isDirectory(ConsumingProgram.DIRECTORY.resolve("node_modules/nats"))) {
            throw usage("the npm package nats is missing; run 'npm ci' in " + ConsumingProgram.DIRECTORY);
        }
        try {
            processes.run(python(), "-c", "import nats");
        } catch (IOException e) {
            throw usage("nats-py is missing; install it, or add it to PYTHONPATH: " + e.getMessage());
        }
    }

    private List<String> python() {
        String inherited = Optional.ofNullable(System.getenv("PYTHONPATH"))
                .map(path -> ":" + path)
                .orElse("");
        return List.of("env", "PYTHONPATH=" + Checkout.ROOT.resolve("client/python") + inherited, python, "-B");
    }

    private Servers startRumor(Processes processes) throws IOException {
        RumorServers rumor = new RumorServers(processes, Map.of("http", "127.0.0.1:0"));
        add("Python", "Rumor", rumor.reader(ConsumingProgram.start(processes, python(), "rate.py")));
        add("Node.js", "Rumor", rumor.reader(ConsumingProgram.start(processes, List.of("node"), "rate.mjs")));
        add("Java", "Rumor", rumor.readerWithCallback());
        out().println("Rumor: three daemons on disk, with a secret, TLS and a token");
        return rumor;
    }

    private Servers startNats(Processes processes) throws IOException, InterruptedException {
        JetStreamServers nats = new JetStreamServers(processes, natsServer, NATS_BATCH, 1);
        ConsumingProgram inPython = ConsumingProgram.start(processes, python(), "jetstream.py");
        ConsumingProgram inNode = ConsumingProgram.start(processes, List.of("node"), "jetstream.mjs");
        for (AckPolicy policy : List.of(AckPolicy.Explicit, AckPolicy.All)) {
            String label =
                    "JetStream, one ack per " + (policy == AckPolicy.All ? "%,d".formatted(NATS_BATCH) : "record");
            add("Python", label, nats.reader(policy, true, inPython));
            add("Node.js", label, nats.reader(policy, false, inNode));
            add("Java", label, nats.reader(policy));
        }
        out().printf("NATS %s: three replicas on disk, one of each consumer, without TLS%n", nats.version());
        return nats;
    }

    private void add(String language, String label, Servers.Reader reader) {
        readers.computeIfAbsent(language, _ -> new LinkedHashMap<>()).put(label, reader);
    }

    private boolean measure(String language, NumberedRecords records) throws Exception {
        Map<String, Servers.Reader> byLabel = readers.getOrDefault(language, Map.of());
        Rounds.Measurement[] measurements = byLabel.values().stream()
                .<Rounds.Measurement>map(reader -> _ -> rate(reader, records))
                .toArray(Rounds.Measurement[]::new);
        // The number of records ends a round, not a duration.
        new Rounds(warmUpRounds, Duration.ZERO).alternate(measurements);
        double[][] rates = new Rounds(rounds, Duration.ZERO).alternate(measurements);
        boolean isMet = MedianAndRange.of(rates[0]).median() >= MIN_RATE;
        List<String> labels = List.copyOf(byLabel.keySet());
        for (int k = 0; k < rates.length; k++) {
            String comment = k == 0
                    ? "target of at least %,d: %s".formatted(MIN_RATE, Ratios.verdict(isMet))
                    : "Rumor / JetStream: " + Ratios.of(rates[0], rates[k]).text("%.2f");
            String rate = MedianAndRange.of(rates[k]).text("%,.0f");
            out().printf("%s, %s: %s records/s; %s%n", language, labels.get(k), rate, comment);
        }
        return isMet;
    }

    private static double rate(Servers.Reader reader, NumberedRecords records) throws Exception {
        Servers.Reading reading = reader.prepare(true);
        long start = System.nanoTime();
        reading.read(records);
        double rate = records.count() * 1e9 / (System.nanoTime() - start);
        reading.finish();
        return rate;
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
