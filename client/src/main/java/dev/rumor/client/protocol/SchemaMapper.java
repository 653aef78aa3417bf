package dev.rumor.client.protocol;

import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.proto.client.v2.SchemaReply;
import dev.rumor.proto.client.v2.SchemaRequest;
import dev.rumor.proto.client.v2.SchemaSpec;
import org.jspecify.annotations.NullMarked;

/// Converts the rules for values to the messages of client.proto, and back.
@NullMarked
public final class SchemaMapper {

    private SchemaMapper() {}

    /// The common part of the requests that change a rule.
    public static SchemaRequest.Builder change(String message, Wait wait) {
        SchemaRequest.Builder request = SchemaRequest.newBuilder().setMessage(message);
        return wait.isLocal()
                ? request
                : request.setWait(ProtobufMapper.toProtobuf(wait).getWait());
    }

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
                .setInvalid(report.invalid());
        report.violations()
                .forEach(each -> reply.addViolationsBuilder().setKey(each.key()).setProblem(each.problem()));
        return reply.build();
    }

    public static SchemaReport report(SchemaReply reply, Wait wait) {
        return new SchemaReport(
                ProtobufMapper.fromProtobuf(reply.getWritten(), wait),
                reply.getChecked(),
                reply.getUnchecked(),
                reply.getInvalid(),
                reply.getViolationsList().stream()
                        .map(each -> new SchemaReport.Violation(each.getKey(), each.getProblem()))
                        .toList());
    }
}
