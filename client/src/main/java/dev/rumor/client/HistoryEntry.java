package dev.rumor.client;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// One write in the history of a key.
///
/// @param value the written value or the deletion, with its key, id, time and attributes
/// @param author empty if it is not known
/// @param message the reason that the author gave; may be empty
/// @param followsGap whether the history may lack writes of this key directly before this one
/// @param isLost whether the next write of this key has another value, and its node had not received this one
@NullMarked
public record HistoryEntry(
        KeyValue value, Optional<Author> author, String message, boolean followsGap, boolean isLost) {}
