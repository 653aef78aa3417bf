package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.node.TestTimeout;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.store.RowStore;
import dev.rumor.storage.keys.SqliteRowStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A million deleted keys leave secured daemons with small heaps working, also beside a full map.
///
/// The quick twin is `ManyDeletionsScenarioTest`. `DeletionsTest` shows the limit of the remembered deletions, and
/// `DeletionWarningsTest` the warning about it.
@Tag("limits")
class ManyDeletionsIT {

    private static final int DELETED = 1_000_000;
    private static final int BATCH = 1_000;

    private final List<DaemonProcess> daemons = new ArrayList<>();

    @TempDir
    private Path directory;

    private String[] security;
    private ConnectOptions admin;

    @BeforeEach
    void createCredentials() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        security = new String[] {"--secret-file=" + secret, "--access-file=" + directory.resolve("access")};
        try (Program command =
                Program.startCommand(directory, "token", "--as=ops", "--allow=admin", security[0], security[1])) {
            assertThat(command.exitCode()).isZero();
            admin = new ConnectOptions(
                    TestTimeout.LIMIT,
                    Credentials.token(Files.write(directory.resolve("token"), command.outputLines())));
        }
    }

    @AfterEach
    void killAll() {
        daemons.forEach(DaemonProcess::close);
    }

    private DaemonProcess start(String name, int port, List<Integer> seeds) {
        // With a short log, only a copy can bring the deletions to a new member. The history would double the work.
        String[] options = {security[0], security[1], "--retain-bytes=1MiB", "--history-values=0"};
        daemons.add(new DaemonProcess(directory, name, port, seeds, options)
                .withHeap(128)
                .start());
        daemons.getLast().awaitReady();
        return daemons.getLast();
    }

    private static void stop(DaemonProcess daemon) {
        daemon.signal("TERM");
        assertThat(daemon.exitCode()).isZero();
        assertThat(daemon.log()).noneMatch(line -> line.contains("OutOfMemoryError") || line.contains("late write"));
    }

    private RumorClient connect(DaemonProcess daemon) {
        return RumorClient.connect(Address.parse(daemon.address()), admin);
    }

    /// Returns false if the daemon has no room.
    private static boolean write(RumorClient client, int batch, IntFunction<KeyChange> change) {
        try {
            client.write(
                    IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                            .mapToObj(change)
                            .toList(),
                    Wait.local());
            return true;
        } catch (RumorException refused) {
            assertThat(refused.code()).as(refused.getMessage()).isEqualTo(ErrorCode.QUOTA);
            return false;
        }
    }

    private static void delete(RumorClient client, String prefix, int batches) {
        IntStream.range(0, batches)
                .forEach(batch -> await().pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(500))
                        .until(() -> write(client, batch, k -> KeyChange.delete(prefix + k))));
    }

    private static KeyChange value(int number) {
        return KeyChange.set("full/" + number, new byte[500]);
    }

    private static void fill(RumorClient client) {
        // Tombstones occupy the capacity for some seconds.
        int batches = 24;
        IntStream.range(0, batches).forEach(batch -> await().until(() -> write(client, batch, ManyDeletionsIT::value)));
        while (write(client, batches, ManyDeletionsIT::value)) {
            batches++;
        }
    }

    @Test
    void theDaemonRestartsAndANewMemberGetsTheDeletions() {
        List<Integer> ports = DaemonProcess.freePorts(2);
        DaemonProcess first = start("first", ports.getFirst(), List.of());
        try (RumorClient client = connect(first)) {
            client.set("kept", new byte[1]);
            // The deletion of an unknown key leaves the same tombstone, and needs half the writes.
            delete(client, "job/", DELETED / BATCH);
            fill(client);
        }
        stop(first);
        first.start().awaitReady();

        DaemonProcess second = start("second", ports.getLast(), ports.subList(0, 1));
        try (RumorClient client = connect(second)) {
            await().ignoreExceptions().until(() -> client.get("kept").isPresent());
            assertThat(client.get("full/0")).isPresent();
            client.write(List.of(KeyChange.delete("kept")), Wait.all(TestTimeout.LIMIT));
            await().untilAsserted(() -> assertThat(client.doctor().findings())
                    .filteredOn(each -> List.of("deletions", "late_write").contains(each.kind()))
                    .map(each -> each.kind() + " " + each.member())
                    .containsExactly("deletions first"));
        }
        daemons.forEach(ManyDeletionsIT::stop);
        daemons.forEach(ManyDeletionsIT::assertKnowsNewestDeletions);
    }

    private static void assertKnowsNewestDeletions(DaemonProcess daemon) {
        try (RowStore rows = new SqliteRowStore(daemon.dataDirectory())) {
            StateMap map =
                    new StateMap(new StoredMap(rows).load(_ -> Long.MAX_VALUE).map());
            assertThat(IntStream.range(DELETED - Deletions.KEPT, DELETED)
                            .mapToObj(k -> "job/" + k)
                            .filter(key ->
                                    map.find(key) == null && map.deletions().find(key) == null)
                            .count())
                    .as("forgotten by " + daemon)
                    .isZero();
        }
    }
}
