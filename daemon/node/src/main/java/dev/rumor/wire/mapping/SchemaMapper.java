package dev.rumor.wire.mapping;

import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.SchemaReply;
import dev.rumor.proto.client.v2.SchemaSpec;
import org.jspecify.annotations.NullMarked;

/// Decodes the requests about the rules for values, and encodes their replies.
@NullMarked
public final class SchemaMapper {

    private SchemaMapper() {}

    public static SchemaSpec toProtobuf(SchemaRule rule) {
        return SchemaSpec.newBuilder()
                .setPattern(rule.pattern())
                .setFormat(rule.format())
                .setJsonSchema(rule.jsonSchema())
                .build();
    }

    public static SchemaRule rule(SchemaSpec spec) {
        return new SchemaRule(spec.getPattern(), spec.getFormat(), spec.getJsonSchema());
    }

    public static SchemaReply toProtobuf(SchemaReport report, Wait wait) {
        SchemaReply.Builder reply = SchemaReply.newBuilder()
                .setWritten(ProtobufMapper.toProtobuf(report.acknowledgement(), wait))
                .setChecked(report.checked())
                .setUnchecked(report.unchecked())
                .setInvalid(report.invalid())
                .addAllViolations(Wrapping.messages(report.violations()));
        return reply.build();
    }
}
