package dev.rumor.client;

import dev.rumor.client.internal.ChangeMessages;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.wire.ScopeLimits;
import dev.rumor.proto.client.v2.ScopeReport;
import dev.rumor.proto.client.v2.WatchReply;
import dev.rumor.proto.client.v2.WriteRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Encodes the requests about keys, and decodes their replies.
@NullMarked
final class KeyMessages {

    private KeyMessages() {}

    static WriteRequest toProtobuf(List<KeyChange> changes, Wait wait) {
        WriteRequest.Builder request = WriteRequest.newBuilder();
        changes.forEach(change -> request.addChanges(ChangeMessages.toProtobuf(change)));
        RecordMessages.encode(wait).ifPresent(request::setWait);
        return request.build();
    }

    static ScopeReport toProtobuf(KeyScope scope) {
        return ScopeLimits.widen(ScopeReport.newBuilder()
                .addAllSources(scope.sources())
                .addAllNames(scope.names())
                .addAllNamePrefixes(scope.namePrefixes())
                .addAllPatterns(scope.patterns())
                .addAllIgnored(scope.ignored())
                .addAllManifests(scope.manifests())
                .build());
    }

    static KeyValue fromProtobuf(dev.rumor.proto.client.v2.KeyValue value, KeyAttributes attributes) {
        return new KeyValue(new Contents.OfKeyValue(
                value.getKey(),
                value.hasValue() ? value.getValue().toByteArray() : null,
                new RecordId(value.getOrigin(), value.getNumber()),
                Instant.ofEpochMilli(value.getTimeMs()),
                value.getExpiresMs() == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(value.getExpiresMs())),
                value.getWhileUp(),
                attributes));
    }

    static List<KeyEvent> fromProtobuf(WatchReply reply) {
        List<KeyEvent> events = new ArrayList<>();
        if (reply.getReset()) {
            events.add(new KeyEvent.Reset());
        }
        for (dev.rumor.proto.client.v2.KeyEvent event : reply.getEventsList()) {
            KeyValue value = fromProtobuf(
                    event.getValue(),
                    KeyAttributes.NONE
                            .withFlags(event.getFlags())
                            .withRollout(event.getRollout())
                            .withRevert(event.getRevert()));
            events.add(
                    event.hasLost()
                            ? new KeyEvent.Conflict(fromProtobuf(event.getLost(), KeyAttributes.NONE), value)
                            : new KeyEvent.Changed(value));
        }
        if (!reply.getCursor().isEmpty()) {
            events.add(new KeyEvent.Live(reply.getCursor()));
        }
        return events;
    }
}
