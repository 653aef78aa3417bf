package dev.rumor.state.entry;

/// The result of [LocalWrites#prepare].
public sealed interface Preparation {

    /// The host can append this record to the log.
    record Ready(StateRecord record) implements Preparation {}

    /// The current value is not the expected one.
    ///
    /// @param current the id of the current write; [Draft#ABSENT] if the key does not exist; null if this node is
    ///     writing the key at the moment
    record ConditionFailed(String key, String current) implements Preparation {}

    /// The request is invalid or exceeds a limit.
    ///
    /// @param reason a sentence that names the limit
    record Rejected(Kind kind, String reason) implements Preparation {

        public enum Kind {
            INVALID,
            TOO_LARGE,
            /// The map has reached one of its [Limits].
            FULL
        }
    }
}
