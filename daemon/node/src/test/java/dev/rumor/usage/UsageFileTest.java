package dev.rumor.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.state.usage.Use;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.FaultyDisk;
import dev.rumor.usage.UsageFormat.Saved;
import dev.rumor.usage.UsageFormat.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

class UsageFileTest {

    private static final Interest READ = new Interest("web", "app/port", false);

    private final UsageTable table = new UsageTable(() -> 1_000_000);

    private static UsageTable load(byte[] content, boolean hasMissedReads) {
        FaultyDisk disk = new FaultyDisk();
        disk.replace(UsageFile.NAME, content);
        UsageTable loaded = new UsageTable(() -> 2_000_000);
        new UsageFile(disk, loaded, NOPLogger.NOP_LOGGER).load(hasMissedReads);
        return loaded;
    }

    private byte[] saved(State state) throws IOException {
        table.note(READ, SeenValues.NONE);
        return UsageFormat.encode(new Saved(state, 0, table.rows()));
    }

    @Test
    void aReadSurvivesACrashButTheReceivedWriteIsUnknown(@TempDir Path directory) throws IOException {
        Disk disk = Disk.of(directory);
        UsageFile file = new UsageFile(disk, table, NOPLogger.NOP_LOGGER);
        table.setListener(() -> file.save(State.GROWING));
        table.note(READ, SeenValues.NONE);

        await().ignoreExceptions()
                .until(() -> load(disk.read(UsageFile.NAME), false).isComplete());

        assertThat(load(disk.read(UsageFile.NAME), false).rows())
                .containsExactly(new UsageTable.Row(READ, false, false, Use.READ, 1_000_000, null));
        file.close();
        assertThat(load(disk.read(UsageFile.NAME), false).rows()).isEqualTo(table.rows());
    }

    @Test
    void aCrashBetweenNewReadsOrADowngradeKeepsTheRowsOfAnIncompleteTable() throws IOException {
        assertThat(List.of(load(saved(State.GROWING), false), load(saved(State.FINAL), true)))
                .allMatch(each -> !each.isComplete() && each.size() == 1);
    }

    @Test
    void noDamageLeavesACompleteTableWithOtherRows() throws IOException {
        byte[] whole = saved(State.FINAL);
        for (int bit = 0; bit < 8 * whole.length; bit++) {
            byte[] damaged = whole.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            UsageTable loaded = load(damaged, false);

            assertThat(loaded.rows()).isEqualTo(loaded.isComplete() ? table.rows() : List.of());
            assertThat(load(Arrays.copyOf(whole, bit / 8), false).isComplete()).isFalse();
        }
    }

    @Test
    void aFailedWriteRemovesTheOutdatedFile(@TempDir Path directory) throws IOException {
        Path outdated = Files.write(directory.resolve(UsageFile.NAME), saved(State.SETTLED));
        Files.createDirectories(directory.resolve("usage.new/obstacle"));

        new UsageFile(Disk.of(directory), table, NOPLogger.NOP_LOGGER).close();

        await().until(() -> Files.notExists(outdated));
    }

    @Test
    void anEndedWatcherOfAllKeysIsNoExportAfterARestart() throws IOException {
        table.note(new Interest("backup", "", true), null);
        table.noteEndOfWatcher(new Interest("watcher", "", true));

        assertThat(load(saved(State.FINAL), false).rows())
                .extracting(row -> row.interest().client() + " " + row.useInRollouts())
                .containsExactlyInAnyOrder("backup EXPORT", "watcher READ", "web READ");
    }
}
