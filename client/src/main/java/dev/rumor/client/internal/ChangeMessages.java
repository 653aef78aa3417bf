package dev.rumor.client.internal;

import com.google.protobuf.ByteString;
import dev.rumor.client.KeyChange;
import dev.rumor.client.SchemaRule;
import dev.rumor.proto.client.v2.SchemaSpec;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Converts changes of keys and their rules, which travel both in requests and in replies.
@NullMarked
public final class ChangeMessages {

    private ChangeMessages() {}

    public static dev.rumor.proto.client.v2.KeyChange toProtobuf(KeyChange change) {
        var message = dev.rumor.proto.client.v2.KeyChange.newBuilder()
                .setKey(change.key())
                .setFlags(change.flags())
                .setTtlMs(change.ttl().toMillis())
                .setWhileUp(change.whileUp());
        if (change.value() != null) {
            // The caller can reuse its array before the request is sent.
            message.setValue(ByteString.copyFrom(change.value()));
        }
        change.expected().ifPresent(message::setExpected);
        return message.build();
    }

    public static KeyChange fromProtobuf(dev.rumor.proto.client.v2.KeyChange change) {
        return new KeyChange(
                change.getKey(),
                change.hasValue() ? change.getValue().toByteArray() : null,
                Duration.ofMillis(change.getTtlMs()),
                change.getWhileUp(),
                change.hasExpected() ? Optional.of(change.getExpected()) : Optional.empty(),
                change.getFlags());
    }

    public static SchemaSpec toProtobuf(SchemaRule rule) {
        return SchemaSpec.newBuilder()
                .setPattern(rule.pattern())
                .setFormat(rule.format())
                .setJsonSchema(rule.jsonSchema())
                .build();
    }

    public static SchemaRule fromProtobuf(SchemaSpec spec) {
        return new SchemaRule(spec.getPattern(), spec.getFormat(), spec.getJsonSchema());
    }
}
