package dev.rumor.broadcasts.consumers;

import dev.rumor.api.ConsumerConnection;
import dev.rumor.client.consumers.ClientProcess;
import java.util.Optional;
import java.util.function.Supplier;

/// The client of a consumer.
///
/// @param isInProcess whether it is the application that contains the node, and so ends with it
/// @param address see [dev.rumor.api.Principal#remoteHost]
/// @param denial checks its current rights, on any thread
public record ConsumerClient(
        String name,
        String address,
        ConsumerConnection connection,
        boolean isInProcess,
        Supplier<Optional<String>> denial) {

    ClientProcess process() {
        return connection.process();
    }
}
