package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RumorClient;
import dev.rumor.node.StoppedNode;
import dev.rumor.trial.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Restarts daemons after a crash and after changes to their data directories. All nodes must read each record
/// once, so no record id is ever used twice.
@Tag("clusters")
class RestartIT {

    @TempDir
    private Path directory;

    private final List<Integer> ports = DaemonProcess.freePorts(2);
    private final Records expected = new Records();
    private DaemonProcess n1;
    private DaemonProcess n2;

    @AfterEach
    void stopAll() {
        Stream.of(n1, n2).filter(each -> each != null).forEach(DaemonProcess::close);
    }

    @Test
    void sigtermStopsADaemonWithExitCode0() {
        startOne();
        stop(n1);
    }

    @Test
    void acknowledgedRecordsSurviveSigtermAndSigkill() {
        startOne();
        broadcast(n1, "before");
        stop(n1);
        start(n1);
        assertHasAllRecords(n1);

        broadcast(n1, "between");
        n1.kill();
        start(n1);
        assertHasAllRecords(n1);
        broadcast(n1, "after");
        assertHasAllRecords(n1);
    }

    @Test
    void acknowledgedRecordsSurviveIfAllDaemonsAreKilled() {
        try (FiveDaemons five = FiveDaemons.start(directory)) {
            five.all().forEach(each -> broadcast(each, "at " + each));
            five.all().forEach(DaemonProcess::kill);
            five.all().forEach(DaemonProcess::start);
            five.all().forEach(DaemonProcess::awaitReady);
            five.all().forEach(this::assertHasAllRecords);
            five.awaitConnected();
        }
    }

    @Test
    void aDaemonThatLostItsDataGetsItsRecordsBackFromPeers() throws IOException {
        startTwo();
        broadcast(n1, "before");
        assertHasAllRecords(n2);
        n1.kill();
        delete(n1.dataDirectory());
        start(n1);
        assertHasAllRecords(n1);
        broadcast(n1, "after");
        assertHasAllRecords(n1);
        assertHasAllRecords(n2);
    }

    @Test
    void aDaemonWithAnOutdatedBackupReportsItAndCatchesUp() throws IOException {
        startTwo();
        broadcast(n1, "first");
        stop(n1);
        copy(n1.dataDirectory(), directory.resolve("backup"));
        start(n1);
        broadcast(n1, "second");
        assertHasAllRecords(n2);
        stop(n1);
        delete(n1.dataDirectory());
        Files.move(directory.resolve("backup"), n1.dataDirectory());

        start(n1);
        // A node that reaches no member within two seconds is ready before it learns of the loss.
        String report = "has lost records that other members have; its node continues as n1~";
        await("its new origin").untilAsserted(() -> assertThat(n1.log()).anyMatch(line -> line.contains(report)));
        assertHasAllRecords(n1);
        broadcast(n1, "third");
        assertHasAllRecords(n1);
        assertHasAllRecords(n2);
    }

    @Test
    void aSecondProcessWithACopyOfTheDataIsRefused() throws IOException {
        startTwo();
        broadcast(n1, "before");
        assertHasAllRecords(n2);
        copy(n1.dataDirectory(), directory.resolve("clone").resolve("n1"));
        try (DaemonProcess clone = new DaemonProcess(
                directory.resolve("clone"), "n1", DaemonProcess.freePorts(1).getFirst(), ports)) {
            assertThat(clone.start().exitCode()).isEqualTo(1);
            assertThat(clone.log())
                    .filteredOn(line -> line.startsWith("rumor: "))
                    .singleElement()
                    .asString()
                    .contains("'n1'");

            n1.kill();
            assertThat(clone.dataDirectory().resolve("duplicate")).content().startsWith("refused");
            try (StoppedNode stopped = StoppedNode.open(clone.dataDirectory())) {
                stopped.allowTakeover();
            }
            start(clone);
            assertHasAllRecords(clone);
            broadcast(clone, "from the copy");
            assertHasAllRecords(clone);
            assertHasAllRecords(n2);
        }
    }

    @Test
    void aSecondProcessWithTheSameDataDirectoryIsRefused() {
        startOne();
        try (DaemonProcess second = new DaemonProcess(directory, "n1", ports.getFirst(), List.of())) {
            assertThat(second.start().exitCode()).isEqualTo(1);
            assertThat(second.log())
                    .filteredOn(line -> line.startsWith("rumor: "))
                    .singleElement()
                    .asString()
                    .contains("the data directory " + n1.dataDirectory() + " is in use by another process");
        }
        broadcast(n1, "undisturbed");
        assertHasAllRecords(n1);
    }

    // --- helper methods

    private void startOne() {
        n1 = new DaemonProcess(directory, "n1", ports.getFirst(), List.of());
        start(n1);
    }

    /// Each daemon has the other one as its seed, so each can restart alone.
    private void startTwo() {
        n1 = new DaemonProcess(directory, "n1", ports.getFirst(), ports.subList(1, 2));
        n2 = new DaemonProcess(directory, "n2", ports.getLast(), ports.subList(0, 1));
        n1.start();
        n2.start();
        n1.awaitReady();
        n2.awaitReady();
    }

    private static void start(DaemonProcess daemon) {
        assertThat(daemon.start().awaitReady()).contains("data in " + daemon.dataDirectory());
    }

    private static void stop(DaemonProcess daemon) {
        daemon.signal("TERM");
        assertThat(daemon.exitCode()).isZero();
    }

    /// Broadcasts a hundred records, which [#assertHasAllRecords] expects from now on.
    private void broadcast(DaemonProcess daemon, String text) {
        try (RumorClient client = daemon.client()) {
            for (int k = 1; k <= 100; k++) {
                String payload = text + " " + k;
                expected.add(client.broadcast("", payload.getBytes(UTF_8)).toString(), payload);
            }
        }
    }

    private void assertHasAllRecords(DaemonProcess daemon) {
        await("all records at " + daemon)
                .untilAsserted(() ->
                        assertThat(readRecords(daemon).differenceFrom(expected)).isEmpty());
    }

    private static Records readRecords(DaemonProcess daemon) {
        Records readRecords = new Records();
        try (RumorClient client = daemon.client();
                Stream<ReceivedRecord> records = client.read(null, 0)) {
            records.forEach(
                    each -> readRecords.add(each.id().toString(), each.text().orElseThrow()));
        }
        return readRecords;
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try (Stream<Path> files = Files.walk(from)) {
            for (Path each : files.toList()) {
                Files.copy(each, to.resolve(from.relativize(each)));
            }
        }
    }

    private static void delete(Path data) throws IOException {
        new ScratchDirectory(data).close();
    }
}
