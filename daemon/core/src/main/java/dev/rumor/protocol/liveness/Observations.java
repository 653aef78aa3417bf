package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Origin;
import java.util.List;

/// The evidence about one member, for an operator.
///
/// @param observers the reachable nodes that hear the member, have lost it or cannot connect to it, sorted
public record Observations(List<Observer> observers, Verdict verdict) {

    /// @param heardMillis when the observer has last heard the member, in milliseconds since 1970; 0 if never. While
    ///     another node hears the member, it sends no news, so this is the current time
    /// @param roundTripMicros 0 if it is unknown. The value of another node is that of its last report
    public record Observer(Origin origin, Report.State state, long heardMillis, int roundTripMicros) {}

    /// @param isSuspected whether the member is unreachable, but not absent yet
    /// @param recentAbsences from two on, the member is flapping
    /// @param heldNanos how long a flapping member that is reachable again remains absent, or 0
    /// @param changes the last ones that this process has seen, the oldest one first
    public record Verdict(boolean isSuspected, int recentAbsences, long heldNanos, List<Change> changes) {}

    /// @param millis since 1970
    public record Change(long millis, Kind kind) {

        public enum Kind {
            /// No path leads to the member any more, so it is suspected.
            UNREACHABLE,
            /// The same, after the member has announced its stop.
            STOPPED,
            /// The suspicion has ended without an absence.
            REACHABLE,
            ABSENT,
            /// The absence has ended.
            PRESENT
        }
    }
}
