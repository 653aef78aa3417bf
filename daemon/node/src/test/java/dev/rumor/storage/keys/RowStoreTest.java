package dev.rumor.storage.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// The contract that the simulator and the daemon rely on.
@ParameterizedClass
@ValueSource(strings = {"memory", "SQLite"})
class RowStoreTest {

    /// The first and last characters of each length in UTF-8, and of the surrogates.
    private static final List<String> LETTERS = Stream.of(
                    0, 1, 0x61, 0x7f, 0x80, 0x7ff, 0x800, 0xd7ff, 0xe000, 0xfffd, 0xffff, 0x10000, 0x1f600, 0x10ffff)
            .map(Character::toString)
            .toList();

    private final String kind;
    private RowStore store;

    RowStoreTest(String kind) {
        this.kind = kind;
    }

    @BeforeEach
    void open(@TempDir Path directory) {
        store = kind.equals("memory") ? new MemoryRowStore() : new SqliteRowStore(directory);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void put(Table table, String key, String value) {
        store.put(table, key, value == null ? null : value.getBytes(UTF_8));
    }

    private List<String> rows(Table table, String from, int limit) {
        List<String> rows = new ArrayList<>();
        store.scan(table, from, (key, value) -> rows.add(key + "=" + new String(value, UTF_8)) && rows.size() < limit);
        return rows;
    }

    private List<String> rows(Table table) {
        return rows(table, "", Integer.MAX_VALUE);
    }

    @Test
    void keysHaveTheOrderOfStrings() {
        Stream.of("\uFFFD", "😀", "a\0b", "a", "", "a\0", "\0", "a\1").forEach(key -> put(Table.ENTRIES, key, ""));

        assertThat(rows(Table.ENTRIES)).containsExactly("=", "\0=", "a=", "a\0=", "a\0b=", "a\1=", "😀=", "\uFFFD=");
        assertThat(rows(Table.ENTRIES, "😀\0", 9)).containsExactly("\uFFFD=");
        assertThat(rows(Table.ENTRIES, "a\0", 2)).containsExactly("a\0=", "a\0b=");
    }

    @Test
    void manyChangesWithoutAReadKeepTheirOrder() {
        for (int k = 0; k < 200; k++) {
            put(Table.ENTRIES, "k" + k % 3, "v" + k);
            put(Table.HISTORY, "k" + k, "cleared");
        }
        put(Table.ENTRIES, "k0", null);
        store.clear(Table.HISTORY);
        put(Table.NOTES, "k", "committed");
        store.commit();
        put(Table.NOTES, "k", "dropped");
        store.rollback();

        assertThat(rows(Table.ENTRIES)).containsExactly("k1=v199", "k2=v197");
        assertThat(rows(Table.HISTORY)).isEmpty();
        assertThat(rows(Table.NOTES)).containsExactly("k=committed");
    }

    @Test
    void anEmptyValueDiffersFromAMissingRow() {
        put(Table.NOTES, "empty", "");
        put(Table.NOTES, "missing", null);
        store.commit();

        assertThat(store.get(Table.NOTES, "empty")).isEmpty();
        assertThat(store.get(Table.NOTES, "missing")).isNull();
        assertThat(store.get(Table.NOTES, "emp")).isNull();
        assertThat(store.get(Table.ENTRIES, "empty")).isNull();
    }

    @Test
    void readsSeeUncommittedChangesUntilTheRollback() {
        Stream.of("changed", "deleted").forEach(key -> put(Table.ENTRIES, key, "old"));
        put(Table.HISTORY, "cleared", "old");
        store.commit();
        put(Table.ENTRIES, "added", "new");
        put(Table.ENTRIES, "changed", "new");
        put(Table.ENTRIES, "deleted", null);
        store.clear(Table.HISTORY);
        assertThat(rows(Table.ENTRIES)).containsExactly("added=new", "changed=new");
        assertThat(rows(Table.HISTORY)).isEmpty();

        store.rollback();
        assertThat(rows(Table.ENTRIES)).containsExactly("changed=old", "deleted=old");
        assertThat(rows(Table.HISTORY)).containsExactly("cleared=old");
    }

    /// The value is larger than the cache of SQLite, which therefore writes it before the commit.
    @Test
    void aLargeValueCanBeReplacedAndRolledBack() {
        byte[] value = new byte[8 << 20];
        new Random(1).nextBytes(value);
        String key = "k".repeat(10_000);
        store.put(Table.OLD_VALUES, key, value);
        store.commit();
        store.put(Table.OLD_VALUES, key, new byte[value.length]);
        store.rollback();

        assertThat(store.get(Table.OLD_VALUES, key)).isEqualTo(value);
    }

    @Test
    void randomOperationsMatchASortedMap() {
        Random random = new Random(51);
        TreeMap<String, String> committed = new TreeMap<>();
        TreeMap<String, String> model = new TreeMap<>();
        for (int step = 0; step < 4_000; step++) {
            Table table = Table.values()[random.nextInt(Table.values().length)];
            String prefix = table.ordinal() + "/";
            String key = randomKey(random);
            int operation = random.nextInt(400);
            if (operation < 10) {
                store.commit();
                committed = new TreeMap<>(model);
                if (operation == 0) {
                    store.erase();
                }
            } else if (operation < 14) {
                store.rollback();
                model = new TreeMap<>(committed);
            } else if (operation < 16) {
                store.clear(table);
                model.keySet().removeIf(each -> each.startsWith(prefix));
            } else {
                String value =
                        operation < 100 ? null : ("v" + step).repeat(random.nextInt(operation < 110 ? 2_000 : 4));
                put(table, key, value);
                model.compute(prefix + key, (same, old) -> value);
            }
            String from = randomKey(random);
            Map<String, String> expected = model.subMap(prefix + from, table.ordinal() + "0");
            assertThat(rows(table, from, 5))
                    .as("step %d", step)
                    .isEqualTo(expected.entrySet().stream()
                            .limit(5)
                            .map(row -> row.toString().substring(prefix.length()))
                            .toList());
            byte[] found = store.get(table, from);
            assertThat(found == null ? null : new String(found, UTF_8)).isEqualTo(model.get(prefix + from));
        }
    }

    private static String randomKey(Random random) {
        return String.join(
                "",
                random.ints(random.nextInt(4), 0, LETTERS.size())
                        .mapToObj(LETTERS::get)
                        .toList());
    }
}
