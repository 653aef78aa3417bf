package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The result of a purge.
///
/// @param remainsIn the places in which the values remain: [#RECORD_LOG], or `rollout ID` for a
///     rollout that has not ended. Empty if the values leave all files
@NullMarked
public record Purged(Acknowledgement acknowledgement, List<String> remainsIn) {

    /// The log of the node has retained broadcasts before the values, and the request did not allow their deletion.
    public static final String RECORD_LOG = "record log";

    public Purged {
        remainsIn = List.copyOf(remainsIn);
    }
}
