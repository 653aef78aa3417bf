package dev.rumor.host;

import dev.rumor.client.Health;
import dev.rumor.state.cluster.Contact;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What the keys contribute to the state of a node. Call the methods on the event loop.
@NullMarked
public interface KeyHealth {

    Contact contact();

    Optional<Duration> outOfContact();

    /// @param name of this node
    Health.Keys usage(String name);
}
