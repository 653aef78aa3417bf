package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Subject;
import dev.rumor.protocol.origins.CommitState;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.receipts.ReceiptTracker;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Finds the differences between the version vectors of two nodes in a large cluster, with [Buckets].
@NullMarked
final class Summaries {

    private final Context context;
    private final Logs logs;
    private final ReceiptTracker receipts;

    Summaries(Context context, Logs logs, ReceiptTracker receipts) {
        this.receipts = receipts;
        this.context = context;
        this.logs = logs;
    }

    void send(Link link, Subject subject, boolean isAnswerRequired) {
        context.send(link, logs(subject).summary(subject, isAnswerRequired));
    }

    void received(Link link, Message.Summary summary) {
        List<OriginLog> differing = logs(summary.subject()).differing(summary);
        List<Message.Stored> stored = differing.stream()
                .filter(OriginLog::isInVector)
                .map(OriginLog::toStored)
                .toList();
        context.send(link, new Message.Vector(stored, false, false, false));
        if (summary.subject() == Subject.COMMITS) {
            receipts.sendMajorities(link, differing);
        }
        if (summary.isAnswerRequired()) {
            send(link, summary.subject(), false);
        }
    }

    /// Does not depend on the member list of this node, which can differ from that of the peer for a moment.
    private static long commits(OriginLog log) {
        CommitState commits = log.commits();
        Message.Commit partial = commits.withoutSmall();
        long withoutSmall = partial == null ? 0 : partial.upTo().number();
        long hash = Hash.combine(
                log.originHash() + Math.min(commits.upTo(), log.stored().number()), commits.activeHash());
        hash = Hash.combine(
                hash + Math.max(commits.majority(), commits.upTo()), Math.max(withoutSmall, commits.upTo()));
        return log.isInVector() ? hash : 0;
    }

    private Buckets<OriginLog> logs(Subject subject) {
        return new Buckets<>(
                logs.all(),
                OriginLog::originHash,
                log -> log.hashInVector() + (subject == Subject.COMMITS ? commits(log) : 0));
    }
}
