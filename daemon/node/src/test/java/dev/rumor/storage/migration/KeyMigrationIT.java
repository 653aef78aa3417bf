package dev.rumor.storage.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.store.RowStore;
import dev.rumor.storage.keys.SqliteRowStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Migrates 40 MB of keys in a process with a heap of 24 MiB, where the writes of SQLite itself can stop.
@Tag("promises")
class KeyMigrationIT {

    @TempDir
    Path directory;

    /// A killed process leaves its copy of the native library.
    @TempDir
    Path temporary;

    private long hash;
    private Process process;

    public static void main(String[] arguments) throws IOException {
        KeyMigrationTest.upgrade(Path.of(arguments[0]));
    }

    @BeforeEach
    void create() throws IOException {
        Files.writeString(directory.resolve("node"), "format=3\nname=n1\n");
        hash = OldStateFile.write(directory, 4_000, 10_000).entries().hash();
    }

    @AfterEach
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /// @param maxFileBlocks in units of 512 bytes
    private void start(String maxFileBlocks) throws IOException {
        process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -f $0 && exec \"$@\"",
                        maxFileBlocks,
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx24m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        KeyMigrationIT.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(temporary.resolve("output").toFile())
                .start();
    }

    /// A fast process can end before the kill.
    private void killWhen(String name, long bytes) throws InterruptedException {
        while (directory.resolve(name).toFile().length() < bytes && process.isAlive()) {
            process.waitFor(1, TimeUnit.MILLISECONDS);
        }
        kill();
    }

    private void assertHasAllKeys() throws IOException {
        try (RowStore rows = new SqliteRowStore(KeyMigrationTest.upgrade(directory))) {
            StoredMap.Loaded loaded = new StoredMap(rows).load(_ -> Long.MAX_VALUE);
            assertThat(loaded.isComplete()).isTrue();
            assertThat(new StateMap(loaded.map()).entries().hash()).isEqualTo(hash);
        }
    }

    @Test
    void aKillDuringTheUpgradeLosesNothing() throws Exception {
        start("unlimited");
        killWhen(SqliteRowStore.NAME, 10_000_000);
        assertHasAllKeys();
    }

    @Test
    void refusedWritesLoseNothingAndASmallHeapIsEnough() throws Exception {
        start("20000");
        assertThat(process.waitFor()).isOne();
        assertThat(temporary.resolve("output")).content().contains("the old files are unchanged");
        assertThat(directory.resolve("node")).content().contains("format=3");

        start("unlimited");
        assertThat(process.waitFor())
                .as(Files.readString(temporary.resolve("output")))
                .isZero();
        assertThat(directory.resolve("node")).content().contains("format=7");
        assertHasAllKeys();
    }
}
