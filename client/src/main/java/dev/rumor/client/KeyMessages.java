package dev.rumor.client;

import com.google.protobuf.ByteString;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.wire.ScopeLimits;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.ScopeReport;
import dev.rumor.proto.client.v2.WatchReply;
import dev.rumor.proto.client.v2.WriteRequest;
import java.time.Duration;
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
        BroadcastRequest waiting = RecordMessages.toProtobuf(wait).build();
        WriteRequest.Builder request = WriteRequest.newBuilder();
        if (waiting.hasWait()) {
            request.setWait(waiting.getWait());
        }
        for (KeyChange change : changes) {
            dev.rumor.proto.client.v2.KeyChange.Builder each = request.addChangesBuilder()
                    .setKey(change.key())
                    .setFlags(change.flags())
                    .setTtlMs(change.ttl().toMillis())
                    .setWhileUp(change.whileUp());
            if (change.value() != null) {
                each.setValue(ByteString.copyFrom(change.value()));
            }
            change.expected().ifPresent(each::setExpected);
        }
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

    static KeyChange fromProtobuf(dev.rumor.proto.client.v2.KeyChange change) {
        return new KeyChange(
                change.getKey(),
                change.hasValue() ? change.getValue().toByteArray() : null,
                Duration.ofMillis(change.getTtlMs()),
                change.getWhileUp(),
                change.hasExpected() ? Optional.of(change.getExpected()) : Optional.empty(),
                change.getFlags());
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
