package dev.rumor.api;

import org.jspecify.annotations.NullMarked;

/// A record that a client wants to broadcast.
@NullMarked
public record NewRecord(String topic, byte[] payload) {

    /// Begins a message about one record of a batch.
    public static String at(int index) {
        return "the record at index " + index + ": ";
    }
}
