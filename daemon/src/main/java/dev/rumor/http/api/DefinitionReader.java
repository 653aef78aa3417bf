package dev.rumor.http.api;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ServiceDefinition;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Reads the JSON of a registration. Both functions throw an [IllegalArgumentException] for the user.
@NullMarked
public record DefinitionReader(Function<byte[], ServiceDefinition> service, Function<byte[], CheckDefinition> check) {}
