package dev.rumor.host.feature;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Calls the features of a node in their order, and waits for their end in the reverse order.
public final class FeatureList {

    /// An array, so that an event allocates no iterator.
    private final NodeFeature[] features;

    private final Logger log;
    private @Nullable Throwable firstFailure;

    public FeatureList(List<NodeFeature> features, Logger log) {
        this.features = features.toArray(NodeFeature[]::new);
        this.log = log;
    }

    public void start() {
        for (NodeFeature each : features) {
            each.start();
        }
    }

    public void linked(long link, String member) {
        for (NodeFeature each : features) {
            each.linked(link, member);
        }
    }

    public void eventHandled(Event event, List<Effect> effects) {
        for (NodeFeature each : features) {
            each.eventHandled(event, effects);
        }
    }

    public void close(String reason) {
        for (NodeFeature each : features) {
            runStopStep(() -> each.close(reason));
        }
    }

    /// Returns the first exception that a feature has thrown in this method or in [#close].
    public Optional<Throwable> awaitEnd() {
        for (NodeFeature each : List.of(features).reversed()) {
            runStopStep(each::awaitEnd);
        }
        return Optional.ofNullable(firstFailure);
    }

    /// After a failure, the other features must still save their files, and the node must unlock its directory.
    private void runStopStep(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error bug) {
            log.error("internal error while closing the node", bug);
            if (firstFailure == null) {
                firstFailure = bug;
            }
        }
    }
}
