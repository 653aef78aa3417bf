package dev.rumor.protocol.query;

import dev.rumor.protocol.log.Origin;

/// One question to all members, and the receiver of their answers.
public interface Question {

    /// The ordinal is part of the protocol.
    enum Topic {
        FINDINGS,
        USES,
        CLIENTS
    }

    Topic topic();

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
