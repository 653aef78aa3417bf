package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The result of a purge.
@NullMarked
public final class Purged extends WrappedResult<Contents.OfPurged> {

    /// Replaces [Wait#local] in a purge, which concerns the files of all members.
    public static final Wait DEFAULT_WAIT = Wait.all(Duration.ofMinutes(5));

    Purged(Contents.OfPurged content) {
        super(content);
    }

    public Acknowledgement acknowledgement() {
        return content.acknowledgement();
    }

    /// `member NAME` for each member that has not confirmed the purge. Empty unless the wait was for fewer than all.
    public List<String> remainsIn() {
        return content.remainsIn();
    }
}
