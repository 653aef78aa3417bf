package dev.rumor.wire.questions;

import static dev.rumor.wire.frame.FieldChecks.checkNumber;
import static dev.rumor.wire.frame.FieldChecks.checkRange;
import static dev.rumor.wire.frame.FieldChecks.decodeAll;

import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.proto.peer.v2.DoctorAnswer;
import dev.rumor.proto.peer.v2.DoctorQuery;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.frame.FieldChecks;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Converts the question of `rumor doctor` to the members, and their answers. Invalid content has an empty result.
@NullMarked
public final class DoctorCodec {

    public static final int MAX_OVERDUE = 64;

    private static final int MAX_FINDINGS = 32;
    private static final int MAX_WRITERS = 1_000;
    private static final int MAX_CHARACTERS = 512;

    private static final FieldLimits LIMITS = new FieldLimits(DoctorAnswer.getDescriptor())
            .with(DoctorAnswer.getDescriptor(), DoctorAnswer.FINDINGS_FIELD_NUMBER, MAX_FINDINGS)
            .with(DoctorAnswer.Access.getDescriptor(), DoctorAnswer.Access.SHARED_WRITERS_FIELD_NUMBER, MAX_WRITERS)
            .with(DoctorAnswer.Access.getDescriptor(), DoctorAnswer.Access.LOCAL_WRITERS_FIELD_NUMBER, MAX_WRITERS)
            .with(DoctorQuery.getDescriptor(), DoctorQuery.OVERDUE_FIELD_NUMBER, MAX_OVERDUE);

    /// Each member should have stored the records up to this number by now, but they are not committed.
    public record Overdue(Origin origin, long upTo) {}

    /// @param overdue the number of the last [Overdue] record in the member's own log, or 0
    public record Findings(long wallMillis, long overdue, List<Finding> findings, Optional<AccessState> access) {}

    /// See `DoctorAnswer.Access` in questions.proto.
    ///
    /// @param writers whether each is meant for only some hosts
    public record AccessState(String statementsHash, String writersHash, Optional<Map<String, Boolean>> writers) {

        public AccessState answerTo(Asked asked) {
            boolean isKnown = writersHash.equals(asked.writersHash());
            return new AccessState(
                    statementsHash, writersHash, writers.filter(all -> !isKnown && all.size() <= MAX_WRITERS));
        }
    }

    /// See `DoctorQuery` in questions.proto.
    public record Asked(List<Overdue> overdue, String writersHash) {}

    private DoctorCodec() {}

    public static byte[] encodeQuestion(List<Overdue> overdue, String writersHash) {
        DoctorQuery.Builder encoded =
                DoctorQuery.newBuilder().setHidesDetails(true).setWritersHash(writersHash);
        for (Overdue each : overdue) {
            encoded.addOverdueBuilder()
                    .setOriginName(each.origin().name())
                    .setOriginTag(each.origin().tag())
                    .setUpTo(each.upTo());
        }
        return encoded.build().toByteArray();
    }

    public static byte[] encodeAnswer(Findings answer) {
        DoctorAnswer.Builder encoded =
                DoctorAnswer.newBuilder().setWallMs(answer.wallMillis()).setOverdue(answer.overdue());
        answer.findings().stream()
                .limit(MAX_FINDINGS)
                .forEach(each -> encoded.addFindingsBuilder()
                        .setSeverity(each.severity().label())
                        .setKind(each.kind())
                        .setMember(each.member())
                        .setMessage(fit(each.message()))
                        .setRemedy(fit(each.remedy())));
        answer.access().ifPresent(access -> encode(access, encoded.getAccessBuilder()));
        return encoded.build().toByteArray();
    }

    private static void encode(AccessState access, DoctorAnswer.Access.Builder encoded) {
        encoded.setStatementsHash(access.statementsHash())
                .setWritersHash(access.writersHash())
                .setListed(access.writers().isPresent());
        access.writers().orElse(Map.of()).forEach((writer, isLocal) -> {
            if (isLocal) {
                encoded.addLocalWriters(writer);
            } else {
                encoded.addSharedWriters(writer);
            }
        });
    }

    private static AccessState decode(DoctorAnswer.Access access) throws MalformedException {
        Map<String, Boolean> writers = new TreeMap<>();
        decodeAll(access.getSharedWritersList(), DoctorCodec::text).forEach(each -> writers.put(each, false));
        decodeAll(access.getLocalWritersList(), DoctorCodec::text).forEach(each -> writers.put(each, true));
        return new AccessState(
                text(access.getStatementsHash()),
                text(access.getWritersHash()),
                access.getListed() ? Optional.of(writers) : Optional.empty());
    }

    /// A path can contain any character.
    private static String fit(String text) {
        return MalformedException.printable(text, MAX_CHARACTERS - 1);
    }

    public static Optional<Asked> decodeQuestion(byte[] content) {
        return ProtobufCodec.tryParse(content, LIMITS, DoctorQuery.getDefaultInstance(), query -> {
            List<Overdue> overdue = decodeAll(
                    query.getOverdueList(),
                    each -> new Overdue(
                            new Origin(each.getOriginName(), each.getOriginTag()), checkNumber(each.getUpTo())));
            return new Asked(overdue, query.getWritersHash());
        });
    }

    public static Optional<Findings> decodeAnswer(byte[] content) {
        return ProtobufCodec.tryParse(
                content,
                LIMITS,
                DoctorAnswer.getDefaultInstance(),
                answer -> new Findings(
                        checkRange("a time", answer.getWallMs(), 0, FieldChecks.MAX_MILLIS),
                        checkNumber(answer.getOverdue()),
                        decodeAll(answer.getFindingsList(), DoctorCodec::finding),
                        answer.hasAccess() ? Optional.of(decode(answer.getAccess())) : Optional.empty()));
    }

    private static Finding finding(DoctorAnswer.Finding finding) throws MalformedException {
        return DiagnosisResults.finding(
                severity(finding.getSeverity()),
                text(finding.getKind()),
                text(finding.getMember()),
                text(finding.getMessage()),
                text(finding.getRemedy()));
    }

    /// A severity of a later release must not count as harmless.
    private static Finding.Severity severity(String label) {
        return switch (label) {
            case "warning" -> Finding.Severity.WARNING;
            case "critical" -> Finding.Severity.CRITICAL;
            default -> Finding.Severity.UNKNOWN;
        };
    }

    private static String text(String text) throws MalformedException {
        MalformedException.check(
                text.length() <= MAX_CHARACTERS && MalformedException.isPrintable(text),
                "a text of a finding has at most " + MAX_CHARACTERS + " printable characters",
                text);
        return text;
    }
}
