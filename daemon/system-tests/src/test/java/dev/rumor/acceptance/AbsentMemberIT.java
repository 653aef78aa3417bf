package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.node.TestTimeout;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One of three daemons is killed. The others must continue to accept records after the records that it lacks
/// have filled their logs.
@Tag("clusters")
class AbsentMemberIT {

    private static final int RECORD_BYTES = 100_000;
    private static final int MAX_LOG_BYTES = 4 << 20;

    @TempDir
    private Path directory;

    @Test
    void aKilledDaemonDoesNotStopBroadcasts() {
        List<Integer> ports = DaemonProcess.freePorts(3);
        List<DaemonProcess> daemons = IntStream.range(0, 3)
                .mapToObj(k -> new DaemonProcess(
                        directory,
                        "n" + (k + 1),
                        ports.get(k),
                        ports,
                        "--retain-bytes",
                        MAX_LOG_BYTES / 2 + "B",
                        "--retain-hard",
                        MAX_LOG_BYTES + "B"))
                .toList();
        try {
            daemons.forEach(DaemonProcess::start);
            daemons.forEach(DaemonProcess::awaitReady);
            await("three active members")
                    .until(() -> daemons.stream().allMatch(AbsentMemberIT::isConnectedToActiveMembers));
            DaemonProcess killed = daemons.getLast();
            killed.kill();

            RecordId last = null;
            for (int bytes = 0; bytes < 5 * MAX_LOG_BYTES; bytes += RECORD_BYTES) {
                last = broadcast(daemons.getFirst());
            }
            assertThat(daemons.getFirst().status().bytes()).isLessThanOrEqualTo(MAX_LOG_BYTES);

            killed.start().awaitReady();
            RecordId newest = last;
            await("the newest record on " + killed).until(() -> hasRecord(killed, newest));
        } finally {
            daemons.forEach(DaemonProcess::close);
        }
    }

    private static boolean isConnectedToActiveMembers(DaemonProcess daemon) {
        try (RumorClient client = daemon.client()) {
            return client.status().connected() == 2
                    && client.members().stream().allMatch(each -> each.state().equals("active"));
        }
    }

    /// Repeats a refused broadcast. The daemon removes no records in the first seconds after a member has
    /// joined, and can refuse broadcasts during this time.
    private static RecordId broadcast(DaemonProcess daemon) {
        return await("a broadcast")
                .ignoreExceptionsInstanceOf(RumorException.class)
                .until(
                        () -> {
                            try (RumorClient client = daemon.client()) {
                                Acknowledgement result =
                                        client.broadcast("", new byte[RECORD_BYTES], Wait.majority(TestTimeout.LIMIT));
                                assertThat(result.reached()).isTrue();
                                return result.first();
                            }
                        },
                        id -> true);
    }

    private static boolean hasRecord(DaemonProcess daemon, RecordId id) {
        try (RumorClient client = daemon.client();
                Stream<ReceivedRecord> records = client.read(null, 0)) {
            return records.anyMatch(each -> each.id().equals(id));
        }
    }
}
