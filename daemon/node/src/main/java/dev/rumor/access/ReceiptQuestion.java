package dev.rumor.access;

import dev.rumor.client.AccessResult;
import dev.rumor.client.internal.Contents;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.protocol.query.Question.Topic;
import dev.rumor.wire.questions.AccessCodec;
import dev.rumor.wire.questions.AccessCodec.Submission;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Passes new statements to all members, and collects their signed receipts.
final class ReceiptQuestion implements Question {

    private final byte[] content;
    private final MemberQueries queries;
    private final Consumer<AccessResult> done;
    private final Map<String, Receipt> receipts = new HashMap<>();

    ReceiptQuestion(Submission submission, MemberQueries queries, Consumer<AccessResult> done) {
        this.content = AccessCodec.encode(submission);
        this.queries = queries;
        this.done = done;
    }

    @Override
    public Topic topic() {
        return Topic.ACCESS;
    }

    @Override
    public byte[] content() {
        return content;
    }

    /// A later change can precede the second round, and must not hide that this one was saved.
    @Override
    public void answered(Origin member, byte[] answer, long roundTripNanos) {
        if (answer.length == 1 && answer[0] >= 0 && answer[0] < Receipt.values().length) {
            receipts.merge(
                    member.name(),
                    Receipt.values()[answer[0]],
                    (first, second) -> first == Receipt.SAVED ? first : second);
        }
    }

    @Override
    public void ended() {
        Map<String, Boolean> isPresent = new HashMap<>(Map.of(queries.self().name(), true));
        for (MemberStatus each : queries.members()) {
            isPresent.merge(each.member().name(), MemberQueries.canAnswer(each), Boolean::logicalOr);
        }
        Map<String, String> missing = new HashMap<>();
        isPresent.forEach((name, present) -> {
            Receipt receipt = receipts.get(name);
            if (receipt == null) {
                missing.put(
                        name,
                        present
                                ? "has not answered, so it may not know of it yet"
                                : "is absent, and does not know of it yet");
            } else if (receipt != Receipt.SAVED) {
                missing.put(name, receipt.reason);
            }
        });
        done.accept(new Contents.OfAccessResult(
                        isPresent.size(), missing, receipts.values().stream().anyMatch(each -> each.isRefusal))
                .result());
    }
}
