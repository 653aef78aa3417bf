package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RumorException;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.storage.Disk;
import dev.rumor.storage.migration.OldStateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A daemon that fails under load does not disturb the others and catches up when it returns. A full disk
/// loses no key.
@Tag("clusters")
class DaemonFailureIT {

    private static final int LINES_PER_SECOND = 500;

    /// Enough to fill the buffers of a connection to a daemon that does not read.
    private static final int MIN_RECORDS = 5_000;

    @TempDir
    Path directory;

    @Test
    void aDaemonThatIsKilledUnderLoadGetsAllRecordsAfterItsReturn() {
        try (FiveDaemons cluster = FiveDaemons.start(directory);
                SteadyLoad first = new SteadyLoad(cluster.get(0), LINES_PER_SECOND);
                SteadyLoad second = new SteadyLoad(cluster.get(1), LINES_PER_SECOND);
                SteadyLoad lost = new SteadyLoad(cluster.get(2), LINES_PER_SECOND)) {
            DaemonProcess killed = cluster.get(2);
            await("the load").until(() -> killed.records() > MIN_RECORDS && lost.hasAcknowledgedRecords());

            killed.kill();
            assertThat(lost.exitCode()).as("exit code of its client").isIn(1, 3);
            killed.start().awaitReady();
            long recordCount = cluster.get(0).records();
            await("all records of its peers").until(() -> killed.records() >= recordCount);

            stopLoad(first, second);
            cluster.awaitConnected();
            assertThat(cluster.others(killed))
                    .allSatisfy(each -> assertThat(each.log()).noneMatch(line -> line.contains(" ERROR ")));
            Records records = awaitEqualRecords(cluster);
            Records expected = new Records();
            first.addTo(expected);
            second.addTo(expected);
            assertThat(records.byStream()).containsAllEntriesOf(expected.byStream());
            assertThat(records.byStream()).as("with its own earlier records").hasSize(3);
        }
    }

    @Test
    void aStoppedDaemonDoesNotBlockTheOthersAndCatchesUp() {
        try (FiveDaemons cluster = FiveDaemons.start(directory);
                SteadyLoad first = new SteadyLoad(cluster.get(0), LINES_PER_SECOND);
                SteadyLoad second = new SteadyLoad(cluster.get(1), LINES_PER_SECOND)) {
            DaemonProcess stopped = cluster.get(4);
            List<DaemonProcess> others = cluster.others(stopped);
            await("the load").until(() -> stopped.records() > MIN_RECORDS);
            long recordsBefore = others.getFirst().records();
            long residentBefore = maxResidentBytes(others);

            stopped.signal("STOP");
            await("the others close their links to it")
                    .until(() -> others.stream().allMatch(each -> each.status().connected() == 3));
            await("more records at the others")
                    .until(() -> others.stream().allMatch(each -> each.records() > recordsBefore + MIN_RECORDS));
            assertThat(maxResidentBytes(others) - residentBefore).isLessThan(256 << 20);
            stopped.signal("CONT");

            long recordCount = others.getFirst().records();
            await("all missed records").until(() -> stopped.records() >= recordCount);
            stopLoad(first, second);
            Records expected = new Records();
            first.addTo(expected);
            second.addTo(expected);
            assertThat(awaitEqualRecords(cluster).differenceFrom(expected)).isEmpty();
        }
    }

    @Test
    void aFullDiskLosesNoKeyDuringCommitsOrTheMigration() throws IOException {
        Map<String, String> keys = new TreeMap<>();
        try (SmallDisk disk = new SmallDisk(directory)) {
            failCommits(disk, keys);
            failMigrations(disk);
        }
    }

    /// The log has space for the writes, but the store has none for their commit. The writes replace values,
    /// because the daemon refuses new keys as soon as it has measured the free space.
    private static void failCommits(SmallDisk disk, Map<String, String> keys) throws IOException {
        disk.startDaemon().awaitReady();
        disk.write(keys, 2_000, 'a');
        disk.leaveFree(1 << 20);
        assertThatThrownBy(() -> disk.write(keys, 2_000, 'b'))
                .isInstanceOf(RumorException.class)
                .hasMessageContaining("full");
        disk.awaitLog("the keys could not be saved");
        assertThat(disk.keys()).isEqualTo(keys);

        disk.daemon().close();
        disk.leaveFree(0);
        disk.startDaemon().awaitReady();
        assertThat(disk.keys()).isEqualTo(keys);
        disk.awaitLog("the keys could not be saved");
        disk.free();
        disk.awaitLog("the keys are saved again");
        disk.daemon().stop();
        assertThat(disk.data().resolve("keys.db")).content(ISO_8859_1).contains(keys.values());
    }

    /// Replaces the directory with one of release 0.3.
    private static void failMigrations(SmallDisk disk) throws IOException {
        for (String name : Disk.of(disk.data()).fileNames()) {
            if (!name.equals("lock")) {
                Files.deleteIfExists(disk.data().resolve(name));
            }
        }
        Files.writeString(disk.data().resolve("node"), "format=3\nname=old\n");
        OldStateFile.write(disk.data(), 2_000, 900);
        byte[] state = Files.readAllBytes(disk.data().resolve("state"));
        for (long free : List.of(0L, 16L << 10, 200L << 10, state.length + (1L << 20))) {
            disk.leaveFree(free);
            disk.startDaemon();
            assertThat(disk.daemon().exitCode()).isOne();
            assertThat(disk.daemon().errorLines().getLast()).contains("the old files are unchanged");
            assertThat(disk.data().resolve("node")).content().contains("format=3");
            assertThat(disk.data().resolve("state")).hasBinaryContent(state);
        }
        disk.free();
        disk.startDaemon().awaitReady();
        assertThat(disk.keys()).hasSize(2_000).containsEntry("k2000", "\0".repeat(900));
        assertThat(disk.data().resolve("state")).doesNotExist();
    }

    @Test
    void anEmbeddedNodeStoresKeysIfItsTemporaryDirectoryForbidsPrograms() throws IOException {
        ExternalTool.required("unshare");
        EmbeddedLogIT.assertStoresAKey(
                directory,
                Files.createDirectory(directory.resolve("tmp")),
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-ec",
                "mount -t tmpfs -o noexec none tmp; exec \"$@\"",
                "sh");
    }

    private static void stopLoad(SteadyLoad... loads) {
        for (SteadyLoad each : loads) {
            assertThat(each.exitCode()).as(each.errorLines().toString()).isZero();
        }
    }

    /// Waits until all daemons have the same records, and returns these.
    private static Records awaitEqualRecords(FiveDaemons cluster) {
        long maxRecords =
                cluster.all().stream().mapToLong(DaemonProcess::records).max().orElseThrow();
        FiveDaemons.awaitRecords(cluster.all(), maxRecords);
        Records records = cluster.get(0).readRecords();
        assertThat(cluster.all())
                .allSatisfy(each ->
                        assertThat(each.readRecords().differenceFrom(records)).isEmpty());
        return records;
    }

    private static long maxResidentBytes(List<DaemonProcess> daemons) {
        return daemons.stream().mapToLong(DaemonProcess::residentBytes).max().orElseThrow();
    }
}
