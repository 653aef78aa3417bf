package dev.rumor.storage.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.keys.history.HistoryHost;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.state.store.StoreException;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.JDBC;

class SqliteRowStoreTest {

    @TempDir
    Path directory;

    private Path file() {
        return directory.resolve(SqliteRowStore.NAME);
    }

    private static void putLargeRows(RowStore rows, int count) {
        for (int k = 0; k < count; k++) {
            rows.put(Table.ENTRIES, "k" + k, new byte[100_000]);
        }
    }

    private static String allFiles(Path path) throws IOException {
        StringBuilder all = new StringBuilder();
        for (String name : Disk.of(path).fileNames()) {
            all.append(Files.readString(path.resolve(name), ISO_8859_1));
        }
        return all.toString();
    }

    /// Later releases must be able to read these rows. Never change them without a new format number.
    @Test
    void theFormatDoesNotChange() throws SQLException {
        try (HistoryHost host = new HistoryHost(directory)) {
            host.write(1_000, "k", "1");
            host.write(2_000, "k", "x".repeat(513));
            host.write(3_000, "k", null);
            host.write(4_000, "\uFFFD", "2");
            host.save();
        }
        List<String> rows = new ArrayList<>();
        try (Connection sql = JDBC.createConnection("jdbc:sqlite:" + file(), new Properties());
                Statement statement = sql.createStatement()) {
            for (Table table : Table.values()) {
                ResultSet row = statement.executeQuery(
                        "SELECT hex(key) || ' ' || checksum || ' ' || hex(value) FROM " + table + " ORDER BY key");
                while (row.next()) {
                    rows.add(table + " " + row.getString(1).replace("78".repeat(513), "x"));
                }
            }
        }
        assertThat(rows)
                .containsExactly(
                        "ENTRIES  -1040810072 000002645BC4DDA4710479",
                        "ENTRIES 6B 491570362 028080E05D026E310103B817000000018080E05D026E31010300",
                        "ENTRIES FFBFBD 335270359 028080807D026E310104A01F02320000018080807D026E31010400",
                        "ORIGINS 6E317E303030303031 140052126 026E3101048080807D00",
                        "NOTES 636C7573746572 -163320714 0201000000000000000000000000000000000000000000000000000000",
                        "NOTES 726F6C6C6F757473 2118556825 ",
                        "HISTORY  455329226 0000000000000000FA020000000000000000000000000000",
                        "HISTORY 6B -1650427224 8080A01F026E310101033102E807000000000000000000000000"
                                + "8080C03E026E310102830401D00F00000000000000000000008080A01F"
                                + "8080E05D026E3101030001B81700000000000000000000008080C03E",
                        "HISTORY FFBFBD 1305214266 8080807D026E3101040102A01F000000000000000000000000",
                        "OLD_VALUES 6B003133313037323030302F6E312F32 971782797 x");
    }

    @Test
    void aRowOfAnotherTableIsDamage() throws SQLException {
        try (RowStore rows = new SqliteRowStore(directory)) {
            putLargeRows(rows, 1);
            rows.commit();
        }
        try (Connection sql = JDBC.createConnection("jdbc:sqlite:" + file(), new Properties());
                Statement statement = sql.createStatement()) {
            statement.execute("INSERT INTO HISTORY SELECT * FROM ENTRIES");
        }
        try (RowStore rows = new SqliteRowStore(directory)) {
            assertThatThrownBy(() -> rows.get(Table.HISTORY, "k0")).hasMessageContaining("checksum mismatch");
        }
    }

    @Test
    void aLargeCommitLeavesSpaceForTheLogAndKeepsTheOldRows() {
        WatchedDisk disk = new WatchedDisk(directory, any -> {});
        try (RowStore rows = new SqliteRowStore(directory, disk)) {
            putLargeRows(rows, 1);
            rows.commit();
            disk.setFreeSpace(3 << 20);
            assertThatThrownBy(() -> putLargeRows(rows, 40))
                    .hasMessageContaining("free some space")
                    .isInstanceOfSatisfying(
                            StoreException.class, e -> assertThat(e.isDamage()).isFalse());
            assertThat(file().toFile().length()).isLessThan(2 << 20);
            rows.rollback();
            assertThat(rows.get(Table.ENTRIES, "k0")).isNotNull();
            assertThat(rows.get(Table.ENTRIES, "k1")).isNull();

            disk.setFreeSpace(10 << 20);
            putLargeRows(rows, 40);
            rows.commit();
        }
    }

    @Test
    void deletionsFreeSpaceOnAFullDisk() {
        WatchedDisk disk = new WatchedDisk(directory, any -> {});
        try (RowStore rows = new SqliteRowStore(directory, disk)) {
            putLargeRows(rows, 40);
            rows.commit();
            disk.setFreeSpace(0);
            for (int k = 0; k < 40; k++) {
                rows.put(Table.ENTRIES, "k" + k, new byte[10]);
            }
            rows.commit();
        }
        assertThat(file().toFile().length()).isLessThan(200_000);
    }

    @Test
    void aKillBeforeTheCommitLeavesThePreviousOne(@TempDir Path killed) throws IOException {
        try (RowStore rows = new SqliteRowStore(directory)) {
            rows.put(Table.ENTRIES, "k0", new byte[1]);
            rows.commit();
            putLargeRows(rows, 40);
            assertThat(Files.size(file())).isGreaterThan(1 << 20);
            WatchedDisk.copy(directory, killed);
        }
        try (RowStore rows = new SqliteRowStore(killed)) {
            assertThat(rows.get(Table.ENTRIES, "k0")).hasSize(1);
            assertThat(rows.get(Table.ENTRIES, "k1")).isNull();
        }
    }

    @Test
    void anErasureThatIsKilledLosesNothingAndCanBeRepeated(@TempDir Path copies) throws IOException {
        List<Path> killed = new ArrayList<>();
        try (RowStore rows = new SqliteRowStore(directory)) {
            rows.put(Table.ENTRIES, "k", "secret".repeat(2_000).getBytes(UTF_8));
            rows.commit();
            rows.put(Table.ENTRIES, "k", new byte[1]);
            rows.commit();
        }
        assertThat(allFiles(directory)).contains("secret");
        Disk disk = new WatchedDisk(
                directory, any -> killed.add(WatchedDisk.copy(directory, copies.resolve("" + killed.size()))));
        try (RowStore rows = new SqliteRowStore(directory, disk)) {
            rows.erase();
        }
        assertThat(allFiles(directory)).doesNotContain("secret");
        assertThat(killed).hasSizeGreaterThan(5);
        for (Path each : killed) {
            try (RowStore rows = new SqliteRowStore(each)) {
                assertThat(rows.get(Table.ENTRIES, "k")).hasSize(1);
                rows.erase();
            }
            assertThat(allFiles(each)).doesNotContain("secret");
        }
    }

    @Test
    void onlyTheOwnerCanReadTheFiles() throws IOException {
        try (RowStore rows = new SqliteRowStore(directory)) {
            rows.commit();
            rows.erase();
            putLargeRows(rows, 1);
            rows.commit();
            for (String name : Disk.of(directory).fileNames()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(name))))
                        .isEqualTo("rw-------");
            }
        }
    }

    @Test
    void theNameOfTheDirectoryCanLookLikeAUri() throws IOException {
        Path odd = Files.createDirectory(directory.resolve("a b?mode=ro#%41'"));
        try (RowStore rows = new SqliteRowStore(odd)) {
            putLargeRows(rows, 1);
            rows.commit();
            rows.erase();
        }
        assertThat(Files.size(odd.resolve(SqliteRowStore.NAME))).isGreaterThan(100_000);
    }
}
