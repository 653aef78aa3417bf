package dev.rumor.client.caches;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Handling;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.Source;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// A daemon or an embedded node, as the caches use it. Each method waits for its answer, and can throw a
/// [dev.rumor.client.RumorException].
@NullMarked
public interface CacheNode {

    /// One connection of a consumer. It has one lease, and does not reconnect.
    interface Link extends Source {

        /// Acknowledges each event after the handler has returned. It returns or throws when the connection ends.
        void forEach(Consumer<ReadEvent> handler);
    }

    Link open(ConsumerOptions options, ClientProcess process);

    /// Gives up the lease of the process.
    void end(ClientProcess process);

    Handling purge(String cache, List<String> keys, Duration within);
}
