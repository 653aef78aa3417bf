package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.RevertProgressReply;
import org.jspecify.annotations.NullMarked;

/// A finished step of a large [Revert]. A node first compares all keys with their history, and then writes.
@NullMarked
public final class RevertProgress extends WrappedResult<RevertProgressReply> {

    RevertProgress(RevertProgressReply content) {
        super(content);
    }

    public boolean isWritten() {
        return content.getWritten();
    }

    /// The number of keys that this step has compared or written.
    public int keys() {
        return content.getKeys();
    }

    /// The size of the values that these keys get.
    public long bytes() {
        return content.getValueBytes();
    }
}
