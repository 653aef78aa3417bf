package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.node.TestTimeout;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Readers switch to another daemon while daemons are killed or stopped. Each reader must receive all records
/// exactly once, and the records of each daemon in their order.
@Tag("clusters")
class ReaderFailoverIT {

    private static final long SEED = Long.getLong("readers.seed", 7);
    private static final int ROUNDS = 6;
    private static final int BATCHES_PER_ROUND = 50;

    @TempDir
    private Path directory;

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final Semaphore batches = new Semaphore(0);
    private final AtomicBoolean isFinished = new AtomicBoolean();

    @Test
    void aReaderThatChangesTheDaemonReadsEachRecordOnceAndInOrder() throws Exception {
        try (FiveDaemons cluster = FiveDaemons.startWithHttp(directory);
                Program tail = tail(cluster)) {
            cluster.all().forEach(ReaderFailoverIT::broadcast);
            await("output of tail").until(() -> !tail.outputLines().isEmpty());
            Thread writer = Thread.ofPlatform().start(() -> broadcast(cluster));
            List<Reader> readers = List.of(new CommandReader(), new EventReader());
            for (int round = 0; round < ROUNDS; round++) {
                batches.release(BATCHES_PER_ROUND);
                // `tail` starts at the first daemon.
                DaemonProcess failed = cluster.get(round == 0 ? 0 : random.nextInt(5));
                boolean isKilled = round % 2 == 0;
                if (isKilled) {
                    failed.kill();
                } else {
                    failed.signal("STOP");
                }
                for (Reader each : readers) {
                    each.readSome(cluster.others(failed).get(random.nextInt(4)));
                }
                if (isKilled) {
                    failed.start().awaitReady();
                    broadcast(failed);
                } else {
                    failed.signal("CONT");
                }
                for (Reader each : readers) {
                    each.readSome(failed);
                }
            }
            isFinished.set(true);
            batches.release();
            writer.join();

            Records expected = awaitEqualRecords(cluster);
            assertThat(expected.byStream()).as("one log for each daemon").hasSize(5);
            for (Reader each : readers) {
                each.read(cluster.get(random.nextInt(5)), expected.count() - each.read.count());
                assertThat(each.read.differenceFrom(expected))
                        .as(each.toString())
                        .isEmpty();
            }
            await("all records").until(() -> tail.outputLines().size() >= expected.count());
            tail.signal("INT");
            assertThat(tail.exitCode()).as("of tail, ended by Ctrl-C").isZero();
            assertThat(Records.read(tail.output()).differenceFrom(expected))
                    .as("tail")
                    .isEmpty();
            assertThat(tail.errorLines()).as("tail changed the node").anyMatch(line -> line.contains("continuing at"));
        }
    }

    private Program tail(FiveDaemons cluster) {
        String nodes = cluster.all().stream().map(DaemonProcess::address).collect(Collectors.joining(","));
        return Program.startCommand(directory, "tail", "--json", "--from", "start", "--node", nodes);
    }

    private static void broadcast(DaemonProcess node) {
        try (RumorClient client = node.client()) {
            client.broadcast("", ("a record of " + node).getBytes(UTF_8));
        }
    }

    /// Broadcasts while daemons fail. If one fails during a broadcast, its record may be stored or not.
    private void broadcast(FiveDaemons cluster) {
        SplittableRandom nodeChoice = new SplittableRandom(~SEED);
        for (int k = 1; !isFinished.get(); k++) {
            batches.acquireUninterruptibly();
            DaemonProcess node = cluster.get(nodeChoice.nextInt(5));
            try (RumorClient client = RumorClient.connect(Address.parse(node.address()), Duration.ofSeconds(1))) {
                for (int record = 0; record < 10; record++) {
                    client.broadcast("", ("record " + k + "." + record).getBytes(UTF_8));
                }
            } catch (RumorException disconnected) {
                // The next batch goes to another daemon.
            }
        }
    }

    private static Records awaitEqualRecords(FiveDaemons cluster) {
        cluster.awaitConnected();
        await("equal records on all daemons")
                .until(() -> cluster.all().stream()
                                .map(DaemonProcess::records)
                                .distinct()
                                .count()
                        == 1);
        return cluster.get(0).readRecords();
    }

    /// A reader that remembers only its cursor.
    private abstract class Reader {
        final Records read = new Records();
        String cursor = "start";

        /// Reads up to `limit` records after the cursor.
        abstract void read(DaemonProcess node, int limit);

        void readSome(DaemonProcess node) {
            read(node, 1 + random.nextInt(500));
        }

        void receive(String object) {
            cursor = Records.field(object, "cursor");
            read.add(Records.field(object, "id"), Records.field(object, "payload"));
        }
    }

    /// `rumor read --after`
    private final class CommandReader extends Reader {

        @Override
        void read(DaemonProcess node, int limit) {
            try (Program command = node.startCommand(
                    "read", "--json", "--after", cursor, "--limit", String.valueOf(Math.max(1, limit)))) {
                assertThat(command.exitCode())
                        .as(command.errorLines().toString())
                        .isZero();
                command.outputLines().forEach(this::receive);
            }
        }
    }

    /// `GET /v1/stream` with `Last-Event-ID`
    private final class EventReader extends Reader {

        /// Ends early if no event arrives for a second, because the node may not have more.
        @Override
        void readSome(DaemonProcess node) {
            read(node, 1 + random.nextInt(500), Duration.ofSeconds(1));
        }

        @Override
        void read(DaemonProcess node, int limit) {
            read(node, limit, TestTimeout.LIMIT);
        }

        private void read(DaemonProcess node, int limit, Duration timeout) {
            try {
                HttpURLConnection call = (HttpURLConnection) URI.create("http://" + node.httpAddress() + "/v1/stream")
                        .toURL()
                        .openConnection();
                call.setRequestProperty("Last-Event-ID", cursor);
                call.setReadTimeout((int) timeout.toMillis());
                read(call, limit);
                call.disconnect();
            } catch (IOException e) {
                throw new AssertionError("at " + node, e);
            }
        }

        private void read(HttpURLConnection call, int limit) throws IOException {
            try (BufferedReader lines = new BufferedReader(new InputStreamReader(call.getInputStream(), UTF_8))) {
                for (int events = 0; events < limit; ) {
                    String line = lines.readLine();
                    assertThat(line).isNotNull().isNotEqualTo("event: gap");
                    if (line.startsWith("data: ")) {
                        receive(line.substring("data: ".length()));
                        events++;
                    }
                }
            } catch (SocketTimeoutException nothingMore) {
                // The next read continues after the last record.
            }
        }
    }
}
