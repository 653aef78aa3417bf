package dev.rumor.state.store;

import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Tables of sorted rows with atomic commits. The map, its history and the notes of a node are encoded above this
/// interface, so a simulation runs the same code as a daemon.
///
/// One thread uses a store at a time. Reads see the uncommitted changes. Each method can throw a [StoreException];
/// the caller must then call [#rollback].
public interface RowStore extends AutoCloseable {

    /// The key of the row that describes the other rows of its table.
    String SUMMARY = "";

    /// The names and their order are part of the format.
    enum Table {
        ENTRIES,
        ORIGINS,
        NOTES,
        HISTORY,
        OLD_VALUES
    }

    byte @Nullable [] get(Table table, String key);

    /// Visits the rows from this key on, in the order of [String#compareTo], until the visitor returns false. The
    /// visitor must not use the store.
    void scan(Table table, String from, BiPredicate<String, byte[]> visitor);

    /// @param value null deletes the row
    void put(Table table, String key, byte @Nullable [] value);

    void clear(Table table);

    /// Makes all changes durable, or none.
    void commit();

    void rollback();

    /// Throws if a damage hides rows of this table. Other methods find only damage in the rows that they return.
    default void verify(Table table) {}

    /// Removes every trace of deleted and replaced rows. There must be no uncommitted changes.
    default void erase() {}

    /// Continues with the intact rows after a [damage][StoreException#isDamage]. The history loses its [#SUMMARY],
    /// because nothing else shows that it may have lost rows.
    default void salvage() {}

    @Override
    default void close() {}
}
