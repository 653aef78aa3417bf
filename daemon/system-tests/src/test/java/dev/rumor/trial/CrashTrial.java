package dev.rumor.trial;

import dev.rumor.acceptance.DaemonProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Kills one, several or all daemons at once while clients broadcast and write keys through them, and starts them
/// again. At the end, each daemon must return all acknowledged records, keys and entries of the history.
@Command(
        name = "crash",
        description = "Kill daemons (kill -9) under load, sometimes all at once, and start them again. Then check for "
                + "missing, duplicate and reordered records, and check the keys and their history.")
final class CrashTrial implements Callable<Integer> {

    @Option(
            names = "--kills",
            paramLabel = "N",
            description = "Minimum number of processes to kill (${DEFAULT-VALUE}).")
    private int kills = 100;

    @Option(names = "--daemons", paramLabel = "N", description = "Number of daemons (${DEFAULT-VALUE}).")
    private int count = 5;

    @Option(names = "--clients", paramLabel = "N", description = "Clients of each daemon (${DEFAULT-VALUE}).")
    private int clients = 3;

    @Option(
            names = "--pause",
            paramLabel = "MS",
            description = "Time between the records of a client, in ms (${DEFAULT-VALUE}).")
    private int pauseMillis = 5;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed for the choice of times and daemons (${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory for data and logs, which remain there (default: a new one in /tmp).")
    private Path directory;

    @Spec
    private CommandSpec spec;

    private final ExpectedRecords expectedRecords = new ExpectedRecords();
    private final ExpectedKeys expectedKeys = new ExpectedKeys();
    private int killedProcesses;
    private int timesAllKilled;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        if (directory == null) {
            directory = Files.createTempDirectory("crash-");
        }
        out.println("crash --kills " + kills + " --daemons " + count + " --clients " + clients + " --pause "
                + pauseMillis + " --seed " + seed + " --dir " + directory);
        List<String> errors = run(directory);
        out.printf(
                "%d processes killed, %d times all at once; %,d records broadcast, %,d acknowledged; "
                        + "%,d writes of keys; %d errors%n",
                killedProcesses,
                timesAllKilled,
                expectedRecords.broadcastCount(),
                expectedRecords.acknowledged(),
                acknowledgedWrites(),
                errors.size());
        errors.forEach(out::println);
        return errors.isEmpty() ? 0 : 1;
    }

    /// @return the errors
    List<String> run(Path path) {
        try (Daemons daemons = Daemons.of(path, count, "--retain-bytes", "8GiB").start()) {
            List<BroadcastingClient> broadcastingClients = broadcastingClients(daemons);
            try (var _ = expectedKeys.startWriters(daemons.readers(), Duration.ofMillis(4L * pauseMillis))) {
                Random random = new Random(seed);
                while (killedProcesses < kills) {
                    killSome(daemons.all(), broadcastingClients, random);
                }
            } finally {
                broadcastingClients.forEach(BroadcastingClient::close);
            }
            daemons.all().forEach(DaemonProcess::awaitReady);
            NodeReader.awaitCommitted(daemons.readers());
            return daemons.readers().stream()
                    .flatMap(each -> Stream.concat(
                            each.checkComplete(expectedRecords).stream(), expectedKeys.awaitComplete(each).stream()))
                    .toList();
        }
    }

    /// Kills all daemons in a quarter of the cases, otherwise one or two. In half of the cases, it first waits
    /// until all daemons acknowledge records. In the other half, some daemons may still be starting.
    private void killSome(List<DaemonProcess> daemons, List<BroadcastingClient> broadcastingClients, Random random) {
        if (random.nextBoolean()) {
            BroadcastingClient.awaitNewAcknowledgements(broadcastingClients);
        }
        BroadcastingClient.sleep(Duration.ofMillis(random.nextInt(1_500)));
        List<DaemonProcess> selected = new ArrayList<>(daemons);
        Collections.shuffle(selected, random);
        boolean all = random.nextInt(4) == 0;
        selected = selected.subList(0, all ? selected.size() : 1 + random.nextInt(2));
        selected.parallelStream().forEach(CrashTrial::kill);
        killedProcesses += selected.size();
        timesAllKilled += all ? 1 : 0;
        BroadcastingClient.sleep(Duration.ofMillis(random.nextInt(1_000)));
        selected.forEach(DaemonProcess::start);
    }

    private static void kill(DaemonProcess daemon) {
        if (!daemon.isAlive()) {
            throw new AssertionError(daemon + " exited before it was killed: " + daemon.log());
        }
        daemon.kill();
    }

    int acknowledgedWrites() {
        return expectedKeys.acknowledged();
    }

    int acknowledged() {
        return expectedRecords.acknowledged();
    }

    private List<BroadcastingClient> broadcastingClients(Daemons daemons) {
        List<BroadcastingClient> broadcastingClients = new ArrayList<>();
        for (DaemonProcess each : daemons.all()) {
            for (int k = 0; k < clients; k++) {
                broadcastingClients.add(new BroadcastingClient(
                        expectedRecords.newClient(), each.address(), Duration.ofMillis(pauseMillis), expectedRecords));
            }
        }
        return broadcastingClients;
    }
}
