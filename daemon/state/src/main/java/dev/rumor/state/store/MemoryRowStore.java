package dev.rumor.state.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The store of ephemeral and simulated nodes.
public class MemoryRowStore implements RowStore {

    private final List<TreeMap<String, byte[]>> tables = Stream.generate(TreeMap<String, byte[]>::new)
            .limit(Table.values().length)
            .toList();

    /// Reverts the uncommitted changes, the oldest first.
    private final List<Runnable> undo = new ArrayList<>();

    @Override
    public byte @Nullable [] get(Table table, String key) {
        return tables.get(table.ordinal()).get(key);
    }

    @Override
    public void scan(Table table, String from, BiPredicate<String, byte[]> visitor) {
        for (Map.Entry<String, byte[]> row :
                tables.get(table.ordinal()).tailMap(from).entrySet()) {
            if (!visitor.test(row.getKey(), row.getValue())) {
                return;
            }
        }
    }

    @Override
    public void put(Table table, String key, byte @Nullable [] value) {
        byte[] before = replace(table, key, value);
        undo.add(() -> replace(table, key, before));
    }

    private byte @Nullable [] replace(Table table, String key, byte @Nullable [] value) {
        Map<String, byte[]> rows = tables.get(table.ordinal());
        return value == null ? rows.remove(key) : rows.put(key, value);
    }

    @Override
    public void clear(Table table) {
        List.copyOf(tables.get(table.ordinal()).keySet()).forEach(key -> put(table, key, null));
    }

    @Override
    public void commit() {
        undo.clear();
    }

    @Override
    public void rollback() {
        undo.reversed().forEach(Runnable::run);
        undo.clear();
    }
}
