package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RecordId;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.node.TestTimeout;
import dev.rumor.testcontainers.RumorContainerCluster;
import dev.rumor.trial.BroadcastingClient;
import dev.rumor.trial.ExpectedRecords;
import dev.rumor.trial.NodeReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.lifecycle.Startables;

/// A [RumorContainerCluster], and clients that broadcast through its daemons. The methods that wait for
/// equal or committed records also check that no acknowledged record is missing.
final class ContainerCluster implements AutoCloseable {

    /// All containers together may get only one core, and the load must leave a part of it to a starting daemon.
    private static final Duration BROADCAST_INTERVAL = Duration.ofMillis(80);

    private final RumorContainerCluster containers;
    private final List<DaemonContainer> daemons = new ArrayList<>();
    private final List<BroadcastingClient> clients = new ArrayList<>();
    private final ExpectedRecords expectedRecords = new ExpectedRecords();

    /// @param started the number of daemons that start now; [#startRemainingDaemons] starts the others
    ContainerCluster(RumorImage image, int size, int started) {
        containers = new RumorContainerCluster(image.name(), size)
                .withEachDaemon(each -> each.withStartupTimeout(TestTimeout.LIMIT));
        try {
            addDaemons(started);
            Startables.deepStart(containers.daemons().subList(0, started)).join();
            awaitCommitted("the start");
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /// Stops, starts and separates the daemons.
    RumorContainerCluster containers() {
        return containers;
    }

    List<DaemonContainer> daemons() {
        return List.copyOf(daemons);
    }

    /// @param number starts at 1
    DaemonContainer daemon(int number) {
        return daemons.get(number - 1);
    }

    List<DaemonContainer> others(DaemonContainer... excluded) {
        return daemons.stream()
                .filter(each -> !List.of(excluded).contains(each))
                .toList();
    }

    /// Starts them at the same time, and returns when they have joined.
    void startRemainingDaemons() {
        addDaemons(containers.daemons().size());
        containers.start();
    }

    private void addDaemons(int total) {
        for (int number = daemons.size() + 1; number <= total; number++) {
            daemons.add(new DaemonContainer("n" + number, containers.daemon(number)));
        }
    }

    /// Adds a daemon that is in another network.
    void add(DaemonContainer daemon) {
        daemons.add(daemon);
        daemon.container().start();
    }

    /// Removes the daemon and its volume.
    void remove(DaemonContainer daemon) {
        daemons.remove(daemon);
        daemon.container().stop();
    }

    // --- broadcasts

    /// Starts one client for each daemon.
    void startClients(List<DaemonContainer> selected) {
        selected.forEach(each -> clients.add(new BroadcastingClient(
                expectedRecords.newClient(), each.address(), BROADCAST_INTERVAL, expectedRecords)));
    }

    /// Waits until this many additional records are acknowledged.
    void awaitAcknowledged(int additional) {
        int total = expectedRecords.acknowledged() + additional;
        await(additional + " more records acknowledged").until(() -> expectedRecords.acknowledged() >= total);
    }

    /// Stops all clients and waits for their last acknowledgements.
    void stopClients() {
        clients.parallelStream().forEach(BroadcastingClient::close);
        clients.clear();
    }

    int acknowledged() {
        return expectedRecords.acknowledged();
    }

    /// Broadcasts one record with the command inside the container.
    ExecResult broadcast(DaemonContainer daemon, String... options) {
        int number = expectedRecords.newRecord();
        String text =
                new String(ExpectedRecords.payload(expectedRecords.newClient(), number), StandardCharsets.US_ASCII);
        ExecResult result =
                daemon.execute(Stream.concat(Stream.concat(Stream.of("broadcast"), Stream.of(options)), Stream.of(text))
                        .toList());
        result.getStdout().lines().forEach(id -> expectedRecords.acknowledged(number, RecordId.parse(id)));
        return result;
    }

    /// Repeats a broadcast that waits for all members until only this daemon is reported as missing.
    void awaitMissing(DaemonContainer missing, DaemonContainer sender) {
        await("only " + missing + " missing").untilAsserted(() -> {
            ExecResult result = broadcast(sender, "--wait", "all", "--within", "2s");
            assertThat(result.getExitCode()).as(result.getStderr()).isEqualTo(4);
            assertThat(result.getStderr().strip()).endsWith("missing at " + missing);
        });
    }

    // --- checks

    /// Waits until the selected daemons have the same number of records. The records need not be committed.
    void awaitEqualRecords(String after, List<DaemonContainer> selected) {
        long start = System.nanoTime();
        await(selected + " have equal records after " + after)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(RumorException.class)
                .until(() -> selected.stream()
                                .map(DaemonContainer::status)
                                .map(Status::records)
                                .distinct()
                                .count()
                        == 1);
        printDuration(start, "had equal records", selected.size(), after);
        assertNothingLost(selected);
    }

    /// Waits until all daemons are connected and have committed the same records, then checks all records on all
    /// daemons.
    void awaitCommitted(String after) {
        awaitCommitted(after, System.nanoTime());
    }

    /// @param since the start of the reported duration, by [System#nanoTime]
    void awaitCommitted(String after, long since) {
        NodeReader.awaitCommitted(daemons.stream().map(DaemonContainer::reader).toList());
        printDuration(since, "had committed all records", daemons.size(), after);
        assertNothingLost(daemons);
    }

    private void assertNothingLost(List<DaemonContainer> selected) {
        assertThat(selected.stream().flatMap(each -> each.reader().checkComplete(expectedRecords).stream()))
                .isEmpty();
    }

    private void printDuration(long start, String state, int count, String after) {
        System.out.printf(
                Locale.ROOT,
                "%d containers %s %.2f s after %s; %,d acknowledged records, none missing%n",
                count,
                state,
                (System.nanoTime() - start) / 1e9,
                after,
                expectedRecords.acknowledged());
    }

    @Override
    public void close() {
        stopClients();
        containers.close();
    }
}
