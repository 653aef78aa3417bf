package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Where a change of access holds.
@NullMarked
public final class AccessResult extends WrappedResult<Contents.OfAccessResult> {

    AccessResult(Contents.OfAccessResult content) {
        super(content);
    }

    /// The number of members.
    public int members() {
        return content.members();
    }

    /// The members that have not saved the change, each with a reason for people.
    public Map<String, String> missing() {
        return content.missing();
    }

    /// Whether one of them refuses the change, and so will not get it later either.
    public boolean isRefused() {
        return content.isRefused();
    }

    public boolean isComplete() {
        return content.missing().isEmpty();
    }
}
