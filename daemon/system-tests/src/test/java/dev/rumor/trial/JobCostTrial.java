package dev.rumor.trial;

import dev.rumor.bench.IdleDaemon;
import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/// Compares `rumor apply` with `rumor watch` at one secured daemon.
@Command(name = "job-cost", description = "Compare the memory and the delay of jobs with those of a watcher.")
final class JobCostTrial implements Callable<Integer> {
    private static final int JOBS = 20;
    private static final int INSTANCES = 1_000;
    private static final int ROUNDS = 40;
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration REST = Duration.ofMillis(1_200);

    private Processes processes;
    private RumorClient client;
    private List<String> connection;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.of("job-cost");
                Processes all =
                        new Processes(List.of(Path.of("rumor").toAbsolutePath().toString()), scratch.path())) {
            processes = all;
            Runtime.getRuntime().addShutdownHook(new Thread(all::close));
            AdminFiles files = AdminFiles.create(scratch.path());
            Map<String, String> settings = new HashMap<>(files.settings());
            settings.putAll(Map.of(
                    "name",
                    "n1",
                    "listen",
                    "127.0.0.1:0",
                    "data-dir",
                    path("data").toString()));
            Address address = all.startDaemon(settings).address();
            connection = List.of("--node=" + address, "--token-file=" + files.token());
            try (RumorClient opened =
                    RumorClient.connect(address, new ConnectOptions(LIMIT, Credentials.token(files.token())))) {
                client = opened;
                double memory = compareMemory();
                return compareDelay() <= 2 && memory <= 1.3 ? 0 : 1;
            }
        }
    }

    private double compareMemory() throws IOException, InterruptedException {
        for (int k = 0; k < JOBS; k++) {
            addJob("many", "s" + k, 3);
        }
        Process watcher = startWatcher("s0");
        Process jobs = start("apply", path("many").toString());
        for (int round = 1; round <= 10; round++) {
            for (int k = 0; k < JOBS; k++) {
                change("s" + k, "job", round);
            }
            change("s0", "watch", round);
        }
        Thread.sleep(Duration.ofSeconds(10));
        double ofWatcher = residentMebibytes(watcher);
        double ofJobs = residentMebibytes(jobs);
        System.out.printf(
                "memory: %d jobs %.0f MiB, one watcher %.0f MiB, ratio %.2f%n",
                JOBS, ofJobs, ofWatcher, ofJobs / ofWatcher);
        watcher.destroy();
        jobs.destroy();
        return ofJobs / ofWatcher;
    }

    /// Each program has its own service, so that they do not compete for the CPU.
    private double compareDelay() throws IOException, InterruptedException {
        addJob("one", "a", INSTANCES);
        register("b", INSTANCES);
        start("apply", path("one").toString());
        startWatcher("b");
        double[] job = new double[ROUNDS];
        double[] watcher = new double[ROUNDS];
        change("a", "job", 0);
        change("b", "watch", 0);
        for (int k = 0; k < ROUNDS; k++) {
            Thread.sleep(REST.dividedBy(2));
            watcher[k] = change("b", "watch", k + 1);
            Thread.sleep(REST.dividedBy(2));
            job[k] = change("a", "job", k + 1);
        }
        MedianAndRange ofJob = MedianAndRange.of(job);
        MedianAndRange ofWatcher = MedianAndRange.of(watcher);
        double ratio = ofJob.median() / ofWatcher.median();
        System.out.printf(
                "delay in ms: job %s, watcher %s, ratio %.2f%n", ofJob.text("%.1f"), ofWatcher.text("%.1f"), ratio);
        return ratio;
    }

    private void addJob(String directory, String service, int instances) throws IOException {
        register(service, instances);
        String template = "# {{ revision() }}\n{% for i in service('" + service
                + "') %}\nserver {{ i.endpoint }};\n{% endfor %}\n";
        client.set(service + "/instances.peb", template.getBytes(StandardCharsets.UTF_8));
        Files.writeString(
                Files.createDirectories(path(directory)).resolve(service + ".toml"),
                "sources = ['%1$s/', 'service:%1$s']\ndirectory = '../job-%1$s'\nreload = 'true'\n".formatted(service));
    }

    private void register(String service, int instances) {
        for (int k = 0; k < instances; k++) {
            client.register(ServiceDefinition.of(service, 10_000 + k).withId(service + "-" + k));
        }
    }

    private Process startWatcher(String service) throws IOException {
        return start(
                "watch",
                "--service=" + service,
                "--line=server {endpoint};",
                "--write=" + path("watch-" + service),
                "--exec=true");
    }

    private Process start(String... arguments) throws IOException {
        return processes.start(
                processes.rumor(),
                ProcessBuilder.Redirect.DISCARD,
                Stream.concat(Stream.of(arguments), connection.stream()).toArray(String[]::new));
    }

    /// Returns the milliseconds until the file has the new port.
    private double change(String service, String program, int round) throws IOException, InterruptedException {
        Path file = path(program + "-" + service).resolve("instances");
        int port = 20_000 + round;
        long start = System.nanoTime();
        client.register(ServiceDefinition.of(service, port).withId(service + "-0"));
        while (!Files.exists(file) || !Files.readString(file).contains(":" + port + ";")) {
            if (System.nanoTime() - start > LIMIT.toNanos()) {
                throw new IOException(file + " does not get the port " + port);
            }
            Thread.sleep(1);
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private Path path(String name) {
        return processes.directory().resolve(name);
    }

    private static double residentMebibytes(Process process) throws IOException {
        return IdleDaemon.residentBytes(process.pid()) / (1 << 20);
    }
}
