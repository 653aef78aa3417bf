package dev.rumor.wire.clients;

import dev.rumor.client.Wait;
import dev.rumor.proto.client.v2.PurgeRequest;
import dev.rumor.proto.client.v2.RevertRequest;
import dev.rumor.wire.mapping.HistoryMapper;
import dev.rumor.wire.mapping.ProtobufMapper;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests that restore or remove earlier values.
@NullMarked
final class HistoryCodec {

    private HistoryCodec() {}

    static Request decode(long id, RevertRequest request) {
        try {
            Wait wait = request.hasWait() ? ProtobufMapper.fromProtobuf(request.getWait()) : Wait.local();
            return new Request.Revert(
                    id,
                    HistoryMapper.fromProtobuf(request),
                    request.getSkipUnknown(),
                    request.getDryRun(),
                    request.getMessage(),
                    wait);
        } catch (IllegalArgumentException invalid) {
            return ClientCodec.invalid(id, String.valueOf(invalid.getMessage()), 0);
        }
    }

    static Request decode(long id, PurgeRequest request) {
        try {
            Wait wait = request.hasWait() ? ProtobufMapper.fromProtobuf(request.getWait()) : Wait.local();
            return new Request.Purge(id, request.getKey(), request.getDeleteBroadcasts(), request.getMessage(), wait);
        } catch (IllegalArgumentException invalid) {
            return ClientCodec.invalid(id, String.valueOf(invalid.getMessage()), 0);
        }
    }
}
