package dev.rumor.api;

import dev.rumor.protocol.log.Run;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Records that the codec of the client protocol has already encoded for the log, which saves a copy of each
/// payload.
///
/// @param topics the topic of each record
/// @param largestPayloadBytes the size of the largest payload
/// @param largestIndex the index of the record with this payload
/// @param previous the result of an earlier broadcast of the session. If it fails, this one fails too
public record EncodedBroadcast(
        Run.Draft draft,
        List<String> topics,
        int largestPayloadBytes,
        int largestIndex,
        @Nullable Future<?> previous) {

    /// The size of the encoded records.
    public long size() {
        return draft.size();
    }
}
