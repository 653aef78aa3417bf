package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.proto.client.v2.SchemaReply;
import dev.rumor.proto.client.v2.SchemaRequest;
import dev.rumor.proto.client.v2.SchemaSpec;
import org.jspecify.annotations.NullMarked;

/// Encodes the requests about the rules for values, and decodes their replies.
@NullMarked
final class SchemaMessages {

    private SchemaMessages() {}

    /// The common part of the requests that change a rule.
    static SchemaRequest.Builder change(String message, Wait wait) {
        SchemaRequest.Builder request = SchemaRequest.newBuilder().setMessage(message);
        return wait.isLocal()
                ? request
                : request.setWait(RecordMessages.toProtobuf(wait).getWait());
    }

    static SchemaSpec toProtobuf(SchemaRule rule) {
        return SchemaSpec.newBuilder()
                .setPattern(rule.pattern())
                .setFormat(rule.format())
                .setJsonSchema(rule.jsonSchema())
                .build();
    }

    static SchemaRule rule(SchemaSpec spec) {
        return new SchemaRule(spec.getPattern(), spec.getFormat(), spec.getJsonSchema());
    }

    static SchemaReport report(SchemaReply reply, Wait wait) {
        return new Contents.OfSchemaReport(
                        RecordMessages.fromProtobuf(reply.getWritten(), wait),
                        reply.getChecked(),
                        reply.getUnchecked(),
                        reply.getInvalid(),
                        reply.getViolationsList().stream()
                                .map(SchemaReport.Violation::new)
                                .toList())
                .result();
    }
}
