package dev.rumor.api;

import dev.rumor.client.RecordView;
import java.util.function.Consumer;

/// The records of each batch that a [Session] returns can also be visited without copying them.
public interface RecordViews {

    /// @param action receives a view that is valid only until it returns
    void forEachView(Consumer<RecordView> action);

    static RecordViews of(RecordBatch batch) {
        return (RecordViews) batch.records();
    }
}
