package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Subject;
import dev.rumor.protocol.origins.CommitState;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.receipts.ReceiptTracker;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/// Finds the differences between the version vectors or the member lists of two nodes in a large cluster.
///
/// A node divides its list into buckets by origin, and sends one hash for each bucket. The peer answers with its
/// entries of the buckets that differ. With about 4√n buckets, a few differences cost O(√n) bytes instead of O(n).
@NullMarked
final class Summaries {

    /// @param bucket depends only on the origin of an item
    /// @param content 0 for an item that does not count
    private record Items<T>(Collection<T> all, ToLongFunction<T> bucket, ToLongFunction<T> content) {

        long[] hashes(int buckets) {
            long[] hashes = new long[buckets];
            all.forEach(each -> hashes[Math.floorMod(bucket.applyAsLong(each), buckets)] += content.applyAsLong(each));
            return hashes;
        }

        List<T> differing(List<Long> theirs) {
            long[] own = hashes(theirs.size());
            return all.stream()
                    .filter(each -> {
                        int index = Math.floorMod(bucket.applyAsLong(each), own.length);
                        return own[index] != theirs.get(index);
                    })
                    .toList();
        }
    }

    private final Context context;
    private final Logs logs;
    private final Membership membership;
    private final ReceiptTracker receipts;

    Summaries(Context context, Logs logs, Membership membership, ReceiptTracker receipts) {
        this.receipts = receipts;
        this.context = context;
        this.logs = logs;
        this.membership = membership;
    }

    void send(Link link, Subject subject, boolean isAnswerRequired) {
        Items<?> items = subject == Subject.MEMBERS ? entries() : logs(subject);
        long[] hashes = items.hashes(1 + (int) (4 * Math.sqrt(items.all.size())));
        context.send(
                link, new Message.Summary(subject, Arrays.stream(hashes).boxed().toList(), isAnswerRequired));
    }

    void received(Link link, Message.Summary summary) {
        if (summary.subject() == Subject.MEMBERS) {
            List<Entry> entries = entries().differing(summary.hashes());
            if (!entries.isEmpty()) {
                context.send(link, new Message.Entries(entries, false));
            }
        } else {
            List<OriginLog> differing = logs(summary.subject()).differing(summary.hashes());
            List<Message.Stored> stored = differing.stream()
                    .filter(OriginLog::isInVector)
                    .map(OriginLog::toStored)
                    .toList();
            context.send(link, new Message.Vector(stored, false, false, false));
            if (summary.subject() == Subject.COMMITS) {
                receipts.sendMajorities(link, differing);
            }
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

    private Items<Entry> entries() {
        return new Items<>(membership.entries(), entry -> Hash.of(entry.origin()), Entry::contentHash);
    }

    private Items<OriginLog> logs(Subject subject) {
        return new Items<>(
                logs.all(),
                OriginLog::originHash,
                log -> log.hashInVector() + (subject == Subject.COMMITS ? commits(log) : 0));
    }
}
