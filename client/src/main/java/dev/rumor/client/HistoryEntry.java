package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// One write in the history of a key.
@NullMarked
public final class HistoryEntry extends WrappedResult<Contents.OfHistoryEntry> {

    HistoryEntry(Contents.OfHistoryEntry content) {
        super(content);
    }

    /// The written value or the deletion, with its key, id, time and attributes.
    public KeyValue value() {
        return content.value();
    }

    /// Empty if it is not known.
    public Optional<Author> author() {
        return content.author();
    }

    /// The reason that the author gave; may be empty.
    public String message() {
        return content.message();
    }

    /// Whether the history may lack writes of this key directly before this one.
    public boolean followsGap() {
        return content.followsGap();
    }

    /// Whether the next write of this key has another value, and its node had not received this one.
    public boolean isLost() {
        return content.isLost();
    }
}
