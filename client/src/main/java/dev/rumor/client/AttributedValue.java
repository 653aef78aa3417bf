package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// A value and its attributes.
@NullMarked
public record AttributedValue(KeyValue value, KeyAttributes attributes) {}
