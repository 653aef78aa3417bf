package dev.rumor.consul.agent;

import dev.rumor.api.Principal;
import dev.rumor.client.Address;
import dev.rumor.http.api.Metrics;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The parts of the daemon outside the node that the paths below `/agent` use.
///
/// @param metrics empty if the daemon collects none
/// @param reload loads the service files, and returns the errors of those that it could not load
/// @param stop starts to stop the daemon, and makes its instances critical at once; it receives the client
public record AgentHost(
        Optional<Address> dns,
        Optional<Metrics> metrics,
        Supplier<CompletableFuture<List<String>>> reload,
        Consumer<Principal> stop) {}
