package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Relayed;
import dev.rumor.protocol.message.Message.Statements;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Carries receipts and commits between two members of a mesh that have no link. The members in between keep no state.
/// With security, the sender signs its statements, so these members cannot forge them.
@NullMarked
final class Relay {

    private final Context context;
    private final Settings settings;
    private final Directory directory;
    private final Membership membership;
    private final Paths paths;

    Relay(Context context, Settings settings, Directory directory, Membership membership, Paths paths) {
        this.context = context;
        this.settings = settings;
        this.directory = directory;
        this.membership = membership;
        this.paths = paths;
    }

    void send(List<Origin> receivers, Statements statements) {
        if (receivers.isEmpty() || statements.isEmpty()) {
            return;
        }
        Origin own = directory.origin();
        String signature = context.hasSecurity()
                ? context.signatures()
                        .sign(statements.text(settings.cluster(), own))
                        .signature()
                : "";
        receivers.forEach(each -> forward(new Relayed(own, each, 0, statements, signature)));
    }

    private void forward(Relayed message) {
        Link next = paths.nextHop(message.to());
        if (next != null) {
            context.send(next, message);
        }
    }

    /// Returns whether the message is for this node, and authentic. Forwards a message for another member.
    boolean receive(Link link, Relayed message) {
        if (!directory.isOwn(message.to())) {
            // Nodes with different graphs can form a cycle for a moment.
            if (message.hops() < Math.min(Message.Relayed.MAX_HOPS, membership.memberCount())) {
                forward(message.afterHop());
            }
            return false;
        }
        Member sender = membership.get(message.from());
        return sender != null && (!context.hasSecurity() || isAuthentic(link, message, sender));
    }

    private boolean isAuthentic(Link link, Relayed message, Member sender) {
        Statements statements = message.statements();
        String text = statements.text(settings.cluster(), sender.origin());
        boolean isAuthentic = statements.areAbout(sender.origin())
                && context.signatures()
                        .isSigned(text, message.signature(), sender.proof().key());
        if (!isAuthentic) {
            context.refuse(
                    Effect.Warn.Kind.FORGED,
                    link,
                    "the receipts and commits of " + sender.origin() + ": this member has not signed them as its own");
        }
        return isAuthentic;
    }
}
