package dev.rumor.protocol.presence;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.liveness.Network;
import dev.rumor.protocol.liveness.Peer;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.routing.Routing;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives the failure detector the links and the signatures of this node.
@NullMarked
record DetectorNetwork(Context context, Settings settings, Membership membership, Links links, Routing routes)
        implements Network {

    @Override
    public Collection<Link> peers() {
        return links.all();
    }

    @Override
    public List<Link> treePeers() {
        return routes.forwardLinks();
    }

    @Override
    public boolean usesOffers() {
        return routes.isForwarding();
    }

    @Override
    public @Nullable Link peer(Origin origin) {
        return links.to(origin);
    }

    @Override
    public void send(List<Peer> peers, Message message) {
        context.send(peers.stream().map(Link.class::cast).toList(), message);
    }

    @Override
    public void stayConnected(Collection<Origin> members) {
        routes.stayConnected(members.stream().map(Origin::name).toList());
    }

    @Override
    public boolean connectsToAll() {
        return !routes.isForwarding();
    }

    @Override
    public boolean hasSecurity() {
        return context.hasSecurity();
    }

    @Override
    public Report sign(Report report) {
        return hasSecurity()
                ? report.withSignature(context.signatures()
                        .sign(report.statement(settings.cluster()))
                        .signature())
                : report;
    }

    @Override
    public Authenticity verify(Report report, @Nullable Peer sender) {
        if (!hasSecurity()) {
            return Authenticity.AUTHENTIC;
        }
        Member member = membership.get(report.origin());
        String key = member == null ? "" : member.proof().key();
        if (key.isEmpty()) {
            return Authenticity.UNKNOWN;
        }
        if (context.signatures().isSigned(report.statement(settings.cluster()), report.signature(), key)) {
            return Authenticity.AUTHENTIC;
        }
        if (sender instanceof Link link) {
            context.refuse(
                    Effect.Warn.Kind.FORGED,
                    link,
                    "the report of " + report.origin() + ": this member has not signed it");
        }
        return Authenticity.FORGED;
    }
}
