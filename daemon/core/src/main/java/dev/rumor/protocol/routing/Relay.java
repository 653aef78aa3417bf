package dev.rumor.protocol.routing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Relayed;
import dev.rumor.protocol.message.Message.Statements;
import dev.rumor.protocol.origins.Directory;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Carries statements between two members that have no link. The members in between keep no state.
/// With security, the sender signs its statements, so these members cannot forge them.
@NullMarked
public final class Relay {

    private final Context context;
    private final Settings settings;
    private final Directory directory;
    private final Membership membership;
    private final Paths paths;

    public Relay(Context context, Settings settings, Directory directory, Membership membership, Paths paths) {
        this.context = context;
        this.settings = settings;
        this.directory = directory;
        this.membership = membership;
        this.paths = paths;
    }

    public void send(List<Origin> receivers, Statements statements) {
        if (receivers.isEmpty() || statements.isEmpty()) {
            return;
        }
        String signature = sign(statements);
        receivers.forEach(each -> forward(new Relayed(directory.origin(), each, 0, statements, signature)));
    }

    /// The peer chooses the route, because the graph of this node contains no removed member.
    public void sendThrough(Link link, Origin receiver, Statements statements) {
        context.send(link, new Relayed(directory.origin(), receiver, 0, statements, sign(statements)));
    }

    private String sign(Statements statements) {
        return context.hasSecurity()
                ? context.signatures()
                        .sign(statements.text(settings.cluster(), directory.origin()))
                        .signature()
                : "";
    }

    private void forward(Relayed message) {
        Link next = paths.nextHop(message.to());
        if (next != null) {
            context.send(next, message);
        }
    }

    /// Returns whether the message is for this node, and authentic. Forwards a message for another member.
    public boolean receive(Link link, Relayed message) {
        if (!directory.isOwn(message.to())) {
            // Nodes with different graphs can form a cycle for a moment.
            if (message.hops() < Math.min(Message.Relayed.MAX_HOPS, membership.memberCount())) {
                forward(message.afterHop());
            }
            return false;
        }
        boolean isKnown = membership.get(message.from()) != null
                || !message.statements().removed().isEmpty() && membership.removal(message.from()) != null;
        return isKnown && (!context.hasSecurity() || isAuthentic(link, message));
    }

    private boolean isAuthentic(Link link, Relayed message) {
        Origin sender = message.from();
        Statements statements = message.statements();
        String text = statements.text(settings.cluster(), sender);
        boolean isAuthentic = statements.areAbout(sender)
                && context.signatures().isSigned(text, message.signature(), membership.keyOf(sender));
        if (!isAuthentic) {
            context.refuse(
                    Effect.Warn.Kind.FORGED,
                    link,
                    "the statements of " + sender + ": this member has not signed them as its own");
        }
        return isAuthentic;
    }
}
