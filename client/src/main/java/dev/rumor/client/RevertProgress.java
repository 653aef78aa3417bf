package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// A finished step of a large [Revert]. A node first compares all keys with their history, and then writes.
///
/// @param keys the number of keys that this step has compared or written
/// @param bytes the size of the values that these keys get
@NullMarked
public record RevertProgress(boolean isWritten, int keys, long bytes) {}
