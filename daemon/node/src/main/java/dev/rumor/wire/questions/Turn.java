package dev.rumor.wire.questions;

import dev.rumor.client.Labelled;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A turn that a job has, or waits for; see `RestartsValue` in consumers.proto.
///
/// @param job unique on its host
/// @param name of the job
/// @param restarts see [dev.rumor.client.consumers.Pacing#restarts]
/// @param service in lower case
/// @param instances the ids of those that the job restarts
/// @param ticket orders the waiting jobs
/// @param drain see [dev.rumor.client.consumers.Pacing#drain]
@NullMarked
public record Turn(
        long job,
        String name,
        String restarts,
        String service,
        String change,
        List<String> instances,
        Phase phase,
        long ticket,
        Duration drain) {

    public static final int MAX_INSTANCES = 64;

    /// Stands for the turns in an invalid entry. It is held, for any service and any change.
    public static final Turn UNKNOWN =
            new Turn(0, "", "", "", "", List.of(""), Phase.RESTARTING, 0, Duration.ofMillis(Long.MAX_VALUE));

    public enum Phase implements Labelled {
        WAITING,
        /// The job has its turn, and will not run `reload` before the other members know the next phase.
        DRAINING,
        RESTARTING,
        /// The change has failed, or has left an instance down.
        KEPT,
        /// No turn: the job has restarted an instance that was down, which can soon be healthy.
        RECOVERING
    }

    public boolean isHeld() {
        return isActive() || phase == Phase.KEPT;
    }

    /// Whether the job is using its turn.
    public boolean isActive() {
        return phase == Phase.DRAINING || phase == Phase.RESTARTING;
    }

    public Turn with(Phase next) {
        return new Turn(job, name, restarts, service, change, instances, next, ticket, drain);
    }

    public Turn withChange(String newest) {
        return new Turn(job, name, restarts, service, newest, instances, phase, ticket, drain);
    }
}
