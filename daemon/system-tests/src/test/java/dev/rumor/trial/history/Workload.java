package dev.rumor.trial.history;

import dev.rumor.client.Wait.Quorum;
import dev.rumor.trial.history.Operation.Change;
import dev.rumor.trial.history.Operation.Outcome;
import dev.rumor.trial.history.Operation.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/// The clients of one round. Each daemon has three writers and a reader, which pause after each request. Together
/// they send about ten writes per second to a daemon.
final class Workload implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /// Writes of the first keys conflict. The other keys are written rarely, so a later write does not hide a loss.
    private static final int BUSY_KEYS = 5;

    private static final int KEYS = 200;

    private final Cluster cluster;
    private final History history;
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private volatile boolean isClosed;

    Workload(Cluster cluster, History history) {
        this.cluster = cluster;
        this.history = history;
    }

    void start(SplittableRandom seeds) {
        for (String daemon : cluster.names()) {
            repeat(seeds.split(), 200, (client, random) -> write(client, daemon, Quorum.LOCAL, random));
            repeat(seeds.split(), 400, (client, random) -> write(client, daemon, Quorum.MAJORITY, random));
            repeat(seeds.split(), 400, (client, random) -> writeAndReadEverywhere(client, daemon, random));
            repeat(seeds.split(), 200, (client, random) -> read(client, daemon, random));
        }
    }

    private void repeat(SplittableRandom random, int meanPauseMillis, BiConsumer<Client, SplittableRandom> request) {
        threads.add(Threads.start(() -> {
            try (Client client = new Client(cluster, history, TIMEOUT)) {
                while (!isClosed) {
                    request.accept(client, random);
                    Threads.pause(random.nextInt(2 * meanPauseMillis));
                }
            }
        }));
    }

    private static Write write(Client client, String daemon, Quorum quorum, SplittableRandom random) {
        Change change = switch (random.nextInt(10)) {
            case 0, 1 -> Change.DELETE;
            case 2 -> Change.SHORT_TTL;
            case 3 -> Change.LONG_TTL;
            default -> Change.SET;
        };
        return client.write(daemon, key(random), change, random.nextInt(Values.MIN_BYTES, Values.MAX_BYTES), quorum);
    }

    private void writeAndReadEverywhere(Client client, String daemon, SplittableRandom random) {
        Write write = write(client, daemon, Quorum.ALL, random);
        List<String> daemons = new ArrayList<>(cluster.names());
        Collections.shuffle(daemons, random);
        if (write.outcome() == Outcome.CONFIRMED) {
            daemons.forEach(each -> client.get(each, write.key()));
        }
    }

    private static void read(Client client, String daemon, SplittableRandom random) {
        if (random.nextInt(10) == 0) {
            client.list(daemon);
        } else {
            client.get(daemon, key(random));
        }
    }

    private static String key(SplittableRandom random) {
        return "k" + random.nextInt(random.nextInt(4) == 0 ? BUSY_KEYS : KEYS);
    }

    /// Waits for the last requests.
    @Override
    public void close() {
        isClosed = true;
        threads.forEach(CompletableFuture::join);
    }
}
