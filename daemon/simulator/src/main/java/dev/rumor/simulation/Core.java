package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import java.util.List;

/// The state machine that a simulated process runs: a [dev.rumor.protocol.node.Node], or a simpler one in tests.
@FunctionalInterface
public interface Core {

    /// @param now monotonic time in nanoseconds
    List<Effect> handle(Event event, long now);
}
