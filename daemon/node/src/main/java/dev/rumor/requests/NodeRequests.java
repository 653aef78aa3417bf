package dev.rumor.requests;

import dev.rumor.access.ClusterAccess;
import dev.rumor.api.Authenticator;
import dev.rumor.api.EmbeddedSession;
import dev.rumor.api.NodeApi;
import dev.rumor.api.Principal;
import dev.rumor.api.Session;
import dev.rumor.broadcasts.consumers.ConsumersFeature;
import dev.rumor.broadcasts.consumers.LeasesFeature;
import dev.rumor.doctor.Doctor;
import dev.rumor.host.CommitLag;
import dev.rumor.host.NodeLoop;
import dev.rumor.host.RolloutCounts;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.host.records.Subscriptions;
import dev.rumor.jobs.JobsFeature;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.keys.replica.MajorityContact;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.restarts.RestartsFeature;
import dev.rumor.rollouts.LocalRollouts;
import dev.rumor.security.NodeSecurity;
import dev.rumor.services.ServiceEngine;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The parts of a running node that all its sessions share.
///
/// @param majority belongs to the event loop
/// @param consumers belongs to the event loop
/// @param doctor belongs to the event loop, unless a method says otherwise
/// @param access empty without security; belongs to the event loop
/// @param security null if the node does not use security
/// @param commitLag belongs to the event loop
public record NodeRequests(
        NodeLoop node,
        RequestHandler handler,
        Subscriptions subscriptions,
        KeyValues keys,
        MajorityContact majority,
        ServiceEngine services,
        LocalRollouts rollouts,
        ConsumersFeature consumers,
        LeasesFeature leases,
        JobsFeature jobs,
        RestartsFeature restarts,
        Doctor doctor,
        MemberQueries queries,
        Optional<ClusterAccess> access,
        @Nullable NodeSecurity security,
        int maxPayload,
        long maxLogBytes,
        CommitLag commitLag,
        boolean logsChanges,
        Logger log)
        implements NodeApi {

    @Override
    public Session open(Principal client, Duration maxWait) {
        return new ClientSession(this, client, maxWait, ReadMode.DEFAULT, false);
    }

    @Override
    public void processRefused(long process) {
        node.tryPost(() -> {
            consumers.local().refused(process);
            jobs.local().refused(process);
        });
    }

    @Override
    public Optional<Duration> outOfContact() {
        return keys.outOfContact();
    }

    public Optional<RolloutCounts> rolloutCounts() {
        return rollouts.monitor().counts();
    }

    public EmbeddedSession openEmbedded() {
        return new ApplicationSession(this);
    }

    @Override
    public Optional<Authenticator> authenticator() {
        return Optional.ofNullable(security);
    }
}
