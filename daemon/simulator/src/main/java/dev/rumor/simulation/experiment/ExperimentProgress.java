package dev.rumor.simulation.experiment;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The state of a running [Experiment].
///
/// @param time virtual time since the start of the phase
/// @param startedNodes number of nodes that have started at least once
/// @param records number of records that have been broadcast
/// @param detectorShare share of all messages so far that the failure detector has sent, 0 to 1
@NullMarked
public record ExperimentProgress(Phase phase, Duration time, int startedNodes, long records, double detectorShare) {

    public enum Phase {
        /// The nodes start and connect.
        FORMING,
        BROADCASTING,
        /// The broadcasts have ended, and some nodes lack records.
        SETTLING
    }
}
