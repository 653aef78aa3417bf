package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Exchanges complete version vectors. A mesh does this.
@NullMarked
record ComparisonByList(Context context, Settings settings, Logs logs, Membership membership)
        implements ComparisonPolicy {

    private static final long DELIVERY_MILLIS = 200;

    @Override
    public void start(Link link, boolean isCaughtUp) {
        sendVector(link, false);
    }

    @Override
    public void compareLogs(Link link, boolean isCommitLost, boolean isCaughtUp) {
        sendVector(link, true);
    }

    void sendVector(Link link, boolean isAnswerRequired) {
        context.send(link, vector(isAnswerRequired));
    }

    private Message.Vector vector(boolean isAnswerRequired) {
        List<Message.Stored> stored = new ArrayList<>();
        for (OriginLog log : logs.all()) {
            if (log.isInVector()) {
                stored.add(log.toStored());
            }
        }
        Member own = membership.get(settings.name());
        return new Message.Vector(stored, true, isAnswerRequired, own != null && own.isActive());
    }

    @Override
    public boolean needsCompleteVector() {
        return true;
    }

    @Override
    public long deliveryMillis() {
        return DELIVERY_MILLIS;
    }

    /// A member of a mesh counts an equal hash as a receipt.
    @Override
    public boolean wouldDigestConfirmTooMuch() {
        return logs.hasUnconfirmedRecords(membership.activeHash());
    }

    @Override
    public boolean isCommittingAgain() {
        return false;
    }
}
