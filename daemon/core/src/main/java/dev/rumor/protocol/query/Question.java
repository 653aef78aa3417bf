package dev.rumor.protocol.query;

import dev.rumor.protocol.log.Origin;

/// One question to all members, and the receiver of their answers.
public interface Question {

    /// The ordinal is part of the protocol. A member forwards a question with an unknown topic, and does not answer it.
    enum Topic {
        FINDINGS,
        USES,
        CLIENTS,
        TURN,
        FORGET,
        ACCESS,
        HANDLING,
        CONSUMERS,
        JOBS,
        RESTARTS,
        DISMISS,
        EVICTION,
        PURGE,
        LEASES
    }

    Topic topic();

    /// Whether to wait for the answer of this member. At least one present member must be concerned.
    default boolean concerns(String member) {
        return true;
    }

    /// Is called at the start of each round.
    byte[] content();

    /// Receives an authentic answer. A member can answer once in each round.
    ///
    /// @param roundTripNanos the time since the start of the round to which the answer belongs
    void answered(Origin member, byte[] answer, long roundTripNanos);

    /// Lets the answers of the first round change the [#content].
    ///
    /// @return whether all members have to answer again
    default boolean revise() {
        return false;
    }

    /// All present members have answered, or the time is over.
    void ended();
}
