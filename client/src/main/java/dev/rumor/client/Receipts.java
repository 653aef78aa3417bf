package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Which active members have stored a record, as far as the node knows.
@NullMarked
public final class Receipts extends WrappedResult<Contents.OfReceipts> {

    Receipts(Contents.OfReceipts content) {
        super(content);
    }

    /// The number of active members that have stored the record.
    public int stored() {
        return content.stored();
    }

    /// The number of all active members.
    public int active() {
        return content.active();
    }

    /// The names of the active members that have not stored the record; in a large cluster, only the first 1,000.
    public List<String> missing() {
        return content.missing();
    }

    /// Whether all active members have stored the record.
    public boolean isComplete() {
        return content.stored() >= content.active();
    }
}
