package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The result of a purge.
@NullMarked
public final class Purged extends ResultValue {

    /// The log of the node has retained broadcasts before the values, and the request did not allow their deletion.
    public static final String RECORD_LOG = "record log";

    private final Acknowledgement acknowledgement;
    private final List<String> remainsIn;

    Purged(Acknowledgement acknowledgement, List<String> remainsIn) {
        this.acknowledgement = acknowledgement;
        this.remainsIn = List.copyOf(remainsIn);
    }

    public Acknowledgement acknowledgement() {
        return acknowledgement;
    }

    /// The places in which the values remain: [#RECORD_LOG], or `rollout ID` for a rollout that has not ended. Empty if
    /// the values leave all files.
    public List<String> remainsIn() {
        return remainsIn;
    }

    @Override
    List<Object> content() {
        return List.of(acknowledgement, remainsIn);
    }
}
