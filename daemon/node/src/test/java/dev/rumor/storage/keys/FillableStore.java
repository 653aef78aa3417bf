package dev.rumor.storage.keys;

import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.StoreException;
import java.nio.file.Path;
import java.util.function.BiPredicate;

/// A real database whose commits fail while a test declares its disk full.
public final class FillableStore implements RowStore {

    private final RowStore rows;
    private boolean isFull;

    public FillableStore(Path directory) {
        this.rows = new SqliteRowStore(directory);
    }

    public void setFull(boolean full) {
        isFull = full;
    }

    @Override
    public void commit() {
        if (isFull) {
            throw new StoreException("No space left on device", false);
        }
        rows.commit();
    }

    @Override
    public byte[] get(Table table, String key) {
        return rows.get(table, key);
    }

    @Override
    public void scan(Table table, String from, BiPredicate<String, byte[]> visitor) {
        rows.scan(table, from, visitor);
    }

    @Override
    public void put(Table table, String key, byte[] value) {
        rows.put(table, key, value);
    }

    @Override
    public void clear(Table table) {
        rows.clear(table);
    }

    @Override
    public void rollback() {
        rows.rollback();
    }

    @Override
    public void verify(Table table) {
        rows.verify(table);
    }

    @Override
    public void erase() {
        rows.erase();
    }

    @Override
    public void salvage() {
        rows.salvage();
    }

    @Override
    public void close() {
        rows.close();
    }
}
