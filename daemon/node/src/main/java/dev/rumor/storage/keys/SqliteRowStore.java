package dev.rumor.storage.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.StoreException;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.sqlite.JDBC;
import org.sqlite.SQLiteJDBCLoader;

/// The rows in one SQLite database. SQLite has no checksums, so each row has one.
///
/// The database has one connection and a rollback journal. A write-ahead log would need space for a second copy of
/// each commit, and a damaged one would silently lose commits whose records the log has already trimmed. The
/// journal remains between commits, so that a small commit also succeeds on a full disk.
public final class SqliteRowStore implements RowStore {

    public static final String NAME = "keys.db";
    private static final String JOURNAL = "-journal";
    private static final String TEMPORARY = ".new";
    private static final String DAMAGED = ".damaged";

    /// A large commit stops before it takes the last space from the record log.
    private static final long MIN_SPARE_BYTES = 2 << 20;

    private static final long MAX_SPARE_BYTES = 32 << 20;
    private static final int CHECK_BYTES = 256 << 10;

    /// A statement costs more than a small row, so one statement writes this many.
    private static final int BATCH_ROWS = 64;

    private static final int SMALL_ROW_BYTES = 1 << 10;

    /// The result codes that do not indicate wrong bytes: permissions, locks, memory, I/O, space and opening.
    private static final Set<Integer> OF_SYSTEM = Set.of(3, 5, 6, 7, 10, 13, 14);

    private interface Task<T> {
        T run() throws SQLException, IOException;
    }

    private record Row(byte[] key, byte[] value) {}

    /// @param unwritten the rows that wait for `putBatch`
    private record Statements(
            PreparedStatement scan,
            PreparedStatement put,
            PreparedStatement putBatch,
            PreparedStatement delete,
            List<Row> unwritten) {}

    private final Disk disk;
    private final Path file;
    private final Map<Table, Statements> statements = new EnumMap<>(Table.class);
    private @Nullable Connection connection;
    private long uncommittedBytes;

    /// The first use opens the database, and creates it if it does not exist.
    public SqliteRowStore(Path directory) {
        this(directory, Disk.of(directory));
    }

    public SqliteRowStore(Path directory, Disk disk) {
        this(disk, directory.resolve(NAME));
    }

    private SqliteRowStore(Disk disk, Path file) {
        this.disk = disk;
        this.file = file;
    }

    private Connection connection() throws SQLException, IOException {
        if (connection == null) {
            connection = connect();
            execute("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = PERSIST; PRAGMA synchronous = FULL;"
                    + " PRAGMA journal_size_limit = 1048576; PRAGMA temp_store = MEMORY; PRAGMA cell_size_check = ON");
            if (Files.size(file) == 0) {
                execute("PRAGMA auto_vacuum = FULL");
            }
            connection.setAutoCommit(false);
            for (Table table : Table.values()) {
                execute("CREATE TABLE IF NOT EXISTS " + table + " (key BLOB UNIQUE, checksum INTEGER, value BLOB)");
            }
        }
        return connection;
    }

    private Connection connect() throws SQLException, IOException {
        loadLibrary();
        create(name(""));
        // SQLite would open the file only for reading, and its error for a write is also that of a damaged header.
        file.getFileSystem().provider().checkAccess(file, AccessMode.WRITE);
        Properties properties = new Properties();
        properties.put("jdbc.get_generated_keys", "false");
        return JDBC.createConnection("jdbc:sqlite:" + file.toUri(), properties);
    }

    /// The driver looks in the directory of the system property `org.sqlite.lib.path` first.
    public static void loadLibrary() throws IOException {
        try {
            SQLiteJDBCLoader.initialize();
        } catch (Exception | LinkageError failed) {
            throw new IOException(
                    "cannot load SQLite; set the property org.sqlite.tmpdir to a directory that allows programs: "
                            + failed.getMessage(),
                    failed);
        }
    }

    private String name(String suffix) {
        return file.getFileName() + suffix;
    }

    /// Only the owner can read the file, and SQLite gives the journal the same permissions.
    private void create(String name) throws IOException {
        Path path = file.resolveSibling(name);
        if (Files.isSymbolicLink(path)) {
            throw new IOException("it is a symbolic link");
        } else if (Files.notExists(path)) {
            disk.create(name).close();
        }
    }

    private void execute(String sql) throws SQLException, IOException {
        try (Statement statement = connection().createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    private Statements of(Table table) throws SQLException, IOException {
        Statements found = statements.get(table);
        if (found == null) {
            found = new Statements(
                    connection()
                            .prepareStatement("SELECT key, checksum, value FROM " + table
                                    + " WHERE key BETWEEN ? AND ? ORDER BY key"),
                    preparePut(table, 1),
                    preparePut(table, BATCH_ROWS),
                    connection().prepareStatement("DELETE FROM " + table + " WHERE key = ?"),
                    new ArrayList<>());
            statements.put(table, found);
        }
        return found;
    }

    /// With `OR FAIL`, SQLite keeps no journal for the statement. A failure ends the whole transaction anyway.
    private PreparedStatement preparePut(Table table, int rows) throws SQLException, IOException {
        return connection()
                .prepareStatement("INSERT OR FAIL INTO " + table + " VALUES (?, ?, ?)" + ", (?, ?, ?)".repeat(rows - 1)
                        + " ON CONFLICT (key) DO UPDATE SET checksum = excluded.checksum, value = excluded.value");
    }

    /// Writes the waiting rows. This must precede any other use of the table.
    private Statements flush(Table table) throws SQLException, IOException {
        Statements all = of(table);
        int rows = all.unwritten().size() == BATCH_ROWS ? BATCH_ROWS : 1;
        PreparedStatement put = rows == 1 ? all.put() : all.putBatch();
        int parameter = 0;
        for (Row row : all.unwritten()) {
            put.setBytes(++parameter, row.key());
            put.setInt(++parameter, checksum(table, row.key(), row.value()));
            put.setBytes(++parameter, row.value());
            if (parameter == 3 * rows) {
                put.executeUpdate();
                parameter = 0;
            }
        }
        all.unwritten().clear();
        return all;
    }

    private <T> T run(Task<T> task) {
        try {
            return task.run();
        } catch (SQLException e) {
            throw new StoreException(file + ": " + e.getMessage(), !OF_SYSTEM.contains(e.getErrorCode() & 0xff));
        } catch (IOException e) {
            throw new StoreException(file + ": " + DataDirectory.reason(e), false);
        }
    }

    /// In UTF-8, U+E000 to U+FFFF precede the surrogate pairs, and in a [String] they follow them. Their first bytes
    /// are EE and EF. This swaps them with FE and FF, which UTF-8 does not use.
    private static byte[] reorder(byte[] key) {
        for (int k = 0; k < key.length; k++) {
            key[k] = (byte) ((key[k] & 0xee) == 0xee ? key[k] ^ 0x10 : key[k]);
        }
        return key;
    }

    /// A damaged pointer can lead to a page of another table, which has the same keys.
    private static int checksum(Table table, byte[] key, byte[] value) {
        CRC32C crc = new CRC32C();
        crc.update(table.ordinal());
        crc.update(key);
        crc.update(value);
        return (int) crc.getValue();
    }

    /// Returns whether the row is intact.
    private static boolean visit(Table table, ResultSet row, BiConsumer<String, byte[]> visitor) throws SQLException {
        byte[] key = row.getBytes(1);
        byte[] value = row.getBytes(3);
        boolean isIntact = key != null && value != null && checksum(table, key, value) == row.getLong(2);
        if (isIntact) {
            visitor.accept(new String(reorder(key), UTF_8), value);
        }
        return isIntact;
    }

    @Override
    public byte @Nullable [] get(Table table, String key) {
        byte[][] found = {null};
        byte[] encoded = reorder(key.getBytes(UTF_8));
        scan(table, encoded, encoded, (same, value) -> {
            found[0] = value;
            return false;
        });
        return found[0];
    }

    @Override
    public void scan(Table table, String from, BiPredicate<String, byte[]> visitor) {
        scan(table, reorder(from.getBytes(UTF_8)), new byte[] {-1, -1}, visitor);
    }

    private void scan(Table table, byte[] first, byte[] last, BiPredicate<String, byte[]> visitor) {
        run(() -> {
            PreparedStatement scan = flush(table).scan();
            scan.setBytes(1, first);
            scan.setBytes(2, last);
            boolean[] continues = {true};
            try (ResultSet row = scan.executeQuery()) {
                while (continues[0] && row.next()) {
                    if (!visit(table, row, (key, value) -> continues[0] = visitor.test(key, value))) {
                        throw new StoreException(file + ": checksum mismatch in the table " + table, true);
                    }
                }
            }
            return true;
        });
    }

    @Override
    public void put(Table table, String key, byte @Nullable [] value) {
        byte[] encoded = reorder(key.getBytes(UTF_8));
        run(() -> {
            if (value == null) {
                PreparedStatement delete = flush(table).delete();
                delete.setBytes(1, encoded);
                return delete.executeUpdate();
            }
            List<Row> unwritten = of(table).unwritten();
            long before = uncommittedBytes;
            uncommittedBytes += 2L * encoded.length + value.length;
            if (before / CHECK_BYTES < uncommittedBytes / CHECK_BYTES) {
                requireSpace(value.length + Math.min(uncommittedBytes, MAX_SPARE_BYTES));
            }
            unwritten.add(new Row(encoded, value));
            if (unwritten.size() == BATCH_ROWS || value.length > SMALL_ROW_BYTES) {
                flush(table);
            }
            return 0;
        });
    }

    private void requireSpace(long bytes) throws IOException {
        if (!disk.hasSpace(bytes + MIN_SPARE_BYTES)) {
            throw new IOException("the disk has less than " + Math.ceilDiv(bytes + MIN_SPARE_BYTES, 1 << 20)
                    + " MiB of free space; free some space, or delete keys");
        }
    }

    @Override
    public void clear(Table table) {
        run(() -> {
            of(table).unwritten().clear();
            execute("DELETE FROM " + table);
            return true;
        });
    }

    @Override
    public void commit() {
        run(() -> {
            for (Table table : statements.keySet()) {
                flush(table);
            }
            connection().commit();
            return uncommittedBytes = 0;
        });
    }

    /// SQLite ends a transaction by itself after some errors. The driver would then commit each later statement.
    @Override
    public void rollback() {
        close();
    }

    @Override
    public void verify(Table table) {
        run(() -> {
            try (Statement statement = connection().createStatement();
                    ResultSet result = statement.executeQuery("PRAGMA integrity_check(" + table + ")")) {
                if (!result.next() || !result.getString(1).equals("ok")) {
                    throw new StoreException(file + ": the table " + table + " has a damaged page", true);
                }
                return true;
            }
        });
    }

    /// SQLite leaves old bytes in free pages, in the gaps of used ones, and in the journal.
    @Override
    public void erase() {
        replace(() -> {
            requireSpace(Files.size(file));
            create(name(TEMPORARY));
            connection().setAutoCommit(true);
            try (PreparedStatement copy = connection().prepareStatement("VACUUM INTO ?")) {
                copy.setString(1, file + TEMPORARY);
                return copy.execute();
            }
        });
    }

    @Override
    public void salvage() {
        close();
        replace(() -> {
            try (SqliteRowStore intact = new SqliteRowStore(disk, file.resolveSibling(name(TEMPORARY)))) {
                for (Table table : Table.values()) {
                    copyIntactRows(table, intact);
                }
                intact.put(Table.HISTORY, SUMMARY, null);
                intact.commit();
            }
            try {
                return Files.createLink(file.resolveSibling(name(DAMAGED)), file);
            } catch (IOException | UnsupportedOperationException noLinks) {
                return file;
            }
        });
    }

    /// Does not use the index. After a damaged page, it tries again at growing distances.
    private void copyIntactRows(Table table, RowStore target) throws SQLException, IOException {
        long next = 0;
        for (long skipped = 1; skipped < 1L << 32; skipped *= 2, next += skipped) {
            String query =
                    "SELECT key, checksum, value, rowid FROM " + table + " WHERE rowid >= " + next + " ORDER BY rowid";
            try (Connection damaged = connect();
                    Statement statement = damaged.createStatement()) {
                statement.execute("PRAGMA writable_schema = ON"); // accepts a cut file and a damaged schema
                ResultSet row = statement.executeQuery(query);
                while (row.next()) {
                    if (visit(table, row, (key, value) -> target.put(table, key, value)) && row.getLong(4) > next) {
                        next = row.getLong(4);
                        skipped = 1;
                    }
                }
                return;
            } catch (SQLException e) {
                if (OF_SYSTEM.contains(e.getErrorCode() & 0xff)) {
                    throw e;
                }
            }
        }
    }

    /// Replaces the database with the temporary one that the task writes.
    private void replace(Task<?> writeCopy) {
        run(() -> {
            try {
                delete(TEMPORARY, TEMPORARY + JOURNAL, DAMAGED);
                writeCopy.run();
                close();
                try (Disk.File copy = disk.open(name(TEMPORARY))) {
                    copy.sync();
                }
                delete(JOURNAL);
                disk.rename(name(TEMPORARY), name(""));
                disk.sync();
                return true;
            } finally {
                close();
                delete(TEMPORARY, TEMPORARY + JOURNAL);
            }
        });
    }

    private void delete(String... suffixes) throws IOException {
        for (String suffix : suffixes) {
            disk.delete(name(suffix));
        }
    }

    @Override
    public void close() {
        Connection open = connection;
        connection = null;
        statements.clear();
        uncommittedBytes = 0;
        try {
            if (open != null) {
                open.close();
            }
        } catch (SQLException ignored) {
            // The next connection completes the rollback from the journal.
        }
    }
}
