package dev.rumor.consumers;

import java.util.Optional;
import java.util.function.Supplier;

/// The client of a consumer.
///
/// @param connection see [dev.rumor.api.Consumers#open]
/// @param denial checks its current rights, on any thread
public record ConsumerClient(String name, long connection, Supplier<Optional<String>> denial) {}
