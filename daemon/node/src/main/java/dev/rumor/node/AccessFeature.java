package dev.rumor.node;

import dev.rumor.access.ClusterAccess;
import dev.rumor.host.DropReason;
import dev.rumor.host.PeriodicChecks;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.keys.history.HistoryOptions;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.security.NodeSecurity;
import dev.rumor.storage.migration.FormerRelease;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Connects the grants and revocations of a node with security to the host.
@NullMarked
final class AccessFeature implements NodeFeature {

    private final FeatureHost host;
    private final NodeSecurity security;
    private final ClusterAccess access;
    private final RevokedMembers revoked;
    private boolean hasNodeStarted;
    private boolean hadNoGrants;
    private @Nullable Future<?> checks;

    AccessFeature(
            FeatureHost host, NodeSecurity security, MemberQueries queries, KeyValues keys, HistoryOptions options)
            throws IOException {
        this.host = host;
        this.security = security;
        var parts = new ClusterAccess.Host(
                queries,
                host::send,
                host.loop(),
                host.node()::status,
                keys::isSynchronised,
                text -> host.dropped(DropReason.INVALID_PEER_MESSAGE, text));
        this.access = new ClusterAccess(parts, security, options);
        this.revoked = new RevokedMembers(host, security, options.log());
    }

    ClusterAccess access() {
        return access;
    }

    @Override
    public void start() {
        access.start(hadNoGrants);
        revoked.start();
        security.onReload(() -> host.tryPost(() -> {
            access.filesChanged();
            stateAdmins();
        }));
        stateAdmins();
        checks = PeriodicChecks.start(host.loop(), () -> {
            if (!host.isStopping()) {
                access.check();
            }
        });
    }

    private void stateAdmins() {
        host.handle(new Event.DetailChanged(Details.ADMINS, access.evictions().statedAdmins()));
    }

    @Override
    public void linked(long link, String member) {
        access.linked(link, member);
    }

    @Override
    public void eventHandled(Event event, List<Effect> effects) {
        if (hasNodeStarted) {
            access.eventHandled(event);
            revoked.effectsPerformed(effects);
        } else if (event instanceof Event.Started started) {
            hasNodeStarted = true;
            hadNoGrants = FormerRelease.hadNoGrants(started);
        }
    }

    @Override
    public void awaitEnd() {
        if (checks != null) {
            checks.cancel(false);
        }
        access.awaitEnd();
    }
}
