package dev.rumor.node;

import dev.rumor.access.ClusterAccess;
import dev.rumor.broadcasts.consumers.ConsumerFiles;
import dev.rumor.broadcasts.consumers.ConsumerRegistry;
import dev.rumor.broadcasts.consumers.ConsumersFeature;
import dev.rumor.broadcasts.consumers.LeasesFeature;
import dev.rumor.doctor.Doctor;
import dev.rumor.doctor.RevokedSigners;
import dev.rumor.host.CommitLag;
import dev.rumor.host.LoopQueryHost;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.jobs.JobsFeature;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.keys.replica.OwnLineage;
import dev.rumor.keys.replica.PurgeSteps;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.requests.NodeRequests;
import dev.rumor.restarts.RestartsFeature;
import dev.rumor.rollouts.LocalRollouts;
import dev.rumor.security.NodeSecurity;
import dev.rumor.services.ServiceEngine;
import dev.rumor.tcp.TcpHost;
import dev.rumor.tcp.peers.NodeSignatures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Creates the host and the features of a node, and defines the order of the features.
@NullMarked
final class NodeAssembly {

    /// @param maxPayload maximum size of a payload that clients can broadcast at this node, in bytes
    /// @param mergedRestore the setting `merge-restored`, or an empty string
    record Options(
            TcpHost.Options tcp,
            int maxPayload,
            KeyValues.Options keys,
            String mergedRestore,
            ServiceEngine.Options services) {}

    private final Options options;
    private final String name;
    private final @Nullable NodeSecurity security;
    private final Logger log;
    private final TcpHost host;

    /// Closes the files that constructors have left open, if a later constructor fails.
    private final List<Runnable> cleanup = new ArrayList<>();

    private NodeAssembly(Options options) {
        this.options = options;
        this.name = options.tcp().name();
        this.security = options.tcp().security();
        this.log = options.tcp().log();
        this.host = new TcpHost(options.tcp());
    }

    /// Binds the port and loads the saved state. The node then starts in the background.
    ///
    /// @throws IOException with a sentence for the user
    static AssembledNode start(Options options) throws IOException {
        return start(options, _ -> List.of());
    }

    /// @param further creates features for the end of the list
    static AssembledNode start(Options options, Function<FeatureHost, List<NodeFeature>> further) throws IOException {
        NodeAssembly assembly = new NodeAssembly(options);
        try {
            return assembly.assemble(further);
        } catch (IOException | RuntimeException failed) {
            assembly.host.abandon(() -> assembly.cleanup.reversed().forEach(Runnable::run));
            throw failed;
        }
    }

    private AssembledNode assemble(Function<FeatureHost, List<NodeFeature>> further) throws IOException {
        Event.Started started = host.open();
        MemberQueries queries = newQueries();
        LocalRollouts rollouts = new LocalRollouts(name, options.tcp().cluster(), host.loop(), log);
        KeysFeature keysFeature = newKeys(started, rollouts, queries);
        KeyValues keys = keysFeature.keys();
        ServiceEngine services = newServices(keys);
        Optional<AccessFeature> accessFeature = newAccess(queries, keys);
        Optional<ClusterAccess> access = accessFeature.map(AccessFeature::access);
        Doctor doctor = newDoctor(queries, keys, access);
        boolean leavesAtStop = options.keys().isEphemeral() || options.keys().isTransient();
        ConsumerFiles files = new ConsumerFiles(options.services().dataDir(), log);
        LeasesFeature leases = new LeasesFeature(host, keys, queries, files, started);
        var parts = new ConsumerRegistry.Parts(host, name, keys, queries, leases, leavesAtStop);
        ConsumersFeature consumers =
                new ConsumersFeature(parts, files, client -> security == null || security.mayConnect(client), log);
        RestartsFeature restarts = new RestartsFeature(host, name, keys.owned(), services, queries, log);
        JobsFeature jobs = new JobsFeature(parts, files, restarts::findOutage, log);
        addFindings(doctor, leases, consumers, jobs, restarts);
        rollouts.setRestarts(jobs.restarts());
        access.ifPresent(each -> doctor.addFindings(
                () -> RevokedSigners.of(name, List.copyOf(jobs.local().entries().values()), each.clients())));
        rollouts.localUsers().setStoppedJobs(jobs.local()::stopped);
        Consumer<String> forgetUse = rollouts.localUsers()::forgetJob;
        jobs.local().onRemoval(forgetUse.andThen(restarts::jobRemoved));
        rollouts.connect(keys, services, queries);
        loadUsers(rollouts, keys, started);

        // The keys come first, because the others read them. So their store is also the last one to close.
        List<NodeFeature> features = new ArrayList<>();
        features.add(keysFeature);
        features.add(new QueriesFeature(queries));
        features.add(doctor);
        features.add(rollouts);
        accessFeature.ifPresent(features::add);
        features.add(services);
        features.add(consumers); // it closes the files, so it precedes their other users
        features.add(leases);
        features.add(jobs);
        features.add(restarts);
        features.addAll(further.apply(host));

        NodeRequests api = new NodeRequests(
                host,
                host.requests(),
                host.subscriptions(),
                keys,
                keysFeature.majority(),
                services,
                rollouts,
                consumers,
                leases,
                jobs,
                restarts,
                doctor,
                queries,
                access,
                security,
                options.maxPayload(),
                host.node().settings().retention().maxBytes(),
                new CommitLag(System::nanoTime),
                options.keys().history().logsChanges(),
                log);
        host.start(started, keysFeature, features, api);
        return new AssembledNode(host, api);
    }

    private void addFindings(
            Doctor doctor,
            LeasesFeature leases,
            ConsumersFeature consumers,
            JobsFeature jobs,
            RestartsFeature restarts) {
        doctor.addFindings(leases.renewals()::findings);
        doctor.addFindings(() -> host.requests().failedWaits().findings(name));
        doctor.addFindings(consumers.findings()::all);
        doctor.watchers().setJobFindings(jobs.local()::findings);
        doctor.addFindings(restarts::findings);
        doctor.addFindings(() -> jobs.local().findingsOfPacing(restarts::findProblem));
    }

    private MemberQueries newQueries() {
        NodeSignatures signatures = security == null
                ? null
                : new NodeSignatures(security, options.tcp().cluster());
        return new MemberQueries(new LoopQueryHost(host.node(), host::send, host.loop(), signatures));
    }

    private KeysFeature newKeys(Event.Started started, LocalRollouts rollouts, MemberQueries queries)
            throws IOException {
        var toHost = new KeysFeature.ToHost(host, rollouts, security != null);
        KeyValues keys = new KeyValues(
                options.keys(), started, host.store(), host.subscriptions(), host.requests(), host.loop(), toHost);
        cleanup.add(keys::awaitEnd);
        PurgeSteps.serve(queries, keys, options.keys().history().directory(), host.loop());
        OwnLineage lineage = new OwnLineage(options.keys().history().directory(), options.mergedRestore(), keys, log);
        return new KeysFeature(host, keys, lineage);
    }

    private ServiceEngine newServices(KeyValues keys) throws IOException {
        Duration grace = host.node().settings().restartGrace();
        ServiceEngine services = new ServiceEngine(name, options.services(), grace, keys.owned(), host.newProbe(), log);
        services.local().declareOwnPort(host.address());
        options.tcp().observer().ownPorts().forEach(services.local()::declareOwnPort);
        return services;
    }

    private Optional<AccessFeature> newAccess(MemberQueries queries, KeyValues keys) throws IOException {
        return security == null
                ? Optional.empty()
                : Optional.of(new AccessFeature(
                        host, security, queries, keys, options.keys().history()));
    }

    private Doctor newDoctor(MemberQueries queries, KeyValues keys, Optional<ClusterAccess> access) {
        var parts = new Doctor.Host(
                name, () -> host.view().stateWithConnectivity(), queries, host.loop(), access, host::isStopping);
        return new Doctor(
                parts, keys, Optional.ofNullable(security), options.services().dataDir(), log);
    }

    private void loadUsers(LocalRollouts rollouts, KeyValues keys, Event.Started started) {
        options.services().dataDir().ifPresent(directory -> {
            boolean hasKeys = keys.watchers().shown().stream("").findAny().isPresent();
            rollouts.localUsers().load(directory, started, hasKeys, log);
        });
    }
}
