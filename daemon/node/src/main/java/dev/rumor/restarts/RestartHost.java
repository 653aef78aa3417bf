package dev.rumor.restarts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// The node, as [LocalRestarts] uses it.
interface RestartHost {

    /// An instance of this member. Draining changes none of its fields.
    ///
    /// @param service in lower case
    /// @param isHealthy false also during maintenance
    /// @param isFailing whether one of its own checks is critical for another reason than the start of the daemon
    /// @param problem names a critical check of the instance itself; empty if there is none
    /// @param checkedNanos each of its checks has a result from a run since then; empty if one has none
    record Instance(
            String id,
            String service,
            boolean isHealthy,
            boolean isFailing,
            String problem,
            OptionalLong checkedNanos) {}

    String name();

    /// Monotonic.
    long nanos();

    long wallMillis();

    /// From 0 to 1.
    double random();

    /// The instances of the service with this name, or else the instance with this id. Empty while the node lacks the
    /// catalogue.
    Optional<List<Instance>> instances(String restarts);

    /// The hosts that have an instance or a turn. Their turns can be outdated.
    List<TurnRule.Host> hosts(String service);

    /// Whether an operator has removed this former member.
    boolean isEvicted(String host);

    /// Asks the present ones of the other [#hosts]. The callback runs later.
    ///
    /// @param done gets each host that was asked, with an empty answer if it is silent
    void ask(String service, Consumer<Map<String, Optional<TurnRule.Host>>> done);

    /// Runs the checks of an instance without waiting for their intervals.
    void runChecks(String instance);
}
