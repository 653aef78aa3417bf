package dev.rumor.client;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// One write in the history of a key.
@NullMarked
public final class HistoryEntry extends ResultValue {

    private final KeyValue value;
    private final Optional<Author> author;
    private final String message;
    private final boolean followsGap;
    private final boolean isLost;

    HistoryEntry(KeyValue value, Optional<Author> author, String message, boolean followsGap, boolean isLost) {
        this.value = value;
        this.author = author;
        this.message = message;
        this.followsGap = followsGap;
        this.isLost = isLost;
    }

    /// The written value or the deletion, with its key, id, time and attributes.
    public KeyValue value() {
        return value;
    }

    /// Empty if it is not known.
    public Optional<Author> author() {
        return author;
    }

    /// The reason that the author gave; may be empty.
    public String message() {
        return message;
    }

    /// Whether the history may lack writes of this key directly before this one.
    public boolean followsGap() {
        return followsGap;
    }

    /// Whether the next write of this key has another value, and its node had not received this one.
    public boolean isLost() {
        return isLost;
    }

    @Override
    List<Object> content() {
        return List.of(value, author, message, followsGap, isLost);
    }
}
