package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The result of a purge.
@NullMarked
public final class Purged extends WrappedResult<Contents.OfPurged> {

    /// The log of the node has retained broadcasts before the values, and the request did not allow their deletion.
    public static final String RECORD_LOG = "record log";

    Purged(Contents.OfPurged content) {
        super(content);
    }

    public Acknowledgement acknowledgement() {
        return content.acknowledgement();
    }

    /// The places in which the values remain: [#RECORD_LOG], or `rollout ID` for a rollout that has not ended. Empty if
    /// the values leave all files.
    public List<String> remainsIn() {
        return content.remainsIn();
    }
}
