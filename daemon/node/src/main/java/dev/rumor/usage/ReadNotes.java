package dev.rumor.usage;

import dev.rumor.api.Batches;
import dev.rumor.api.KeyBatch;
import dev.rumor.client.KeyValue;
import dev.rumor.keys.watch.StagedKeys;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Notes the reads of one client. The defaults describe a client that only inspects the keys.
///
/// Each `staged` parameter belongs to the snapshot from which the client reads.
public interface ReadNotes {

    ReadNotes NONE = new ReadNotes() {};

    /// @param value null if the key has none
    default void got(String key, @Nullable KeyValue value, StagedKeys staged) {}

    /// Returns the same values.
    default Iterator<KeyValue> listed(String prefix, StagedKeys staged, Iterator<KeyValue> values) {
        return values;
    }

    /// The client gets the keys without their values.
    default void listedNames(String prefix, StagedKeys staged) {}

    /// The client has the current values, and waits until the future ends.
    default void blocked(String key, boolean isPrefix, CompletableFuture<?> until) {}

    /// Returns the same batches.
    ///
    /// @param staged the staged values at the last `Live` event, while the receiver of its batch runs
    default Batches<KeyBatch> watched(Watch watch, Supplier<StagedKeys> staged, Batches<KeyBatch> batches) {
        return batches;
    }

    record Watch(List<String> prefixes, boolean hasCursor, boolean follows) {}
}
