package dev.rumor.services;

import dev.rumor.api.ChangeLog;
import dev.rumor.api.ServiceMemory;
import dev.rumor.api.Services;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.Rights;
import dev.rumor.net.CheckProbe;
import dev.rumor.services.checks.CheckAttempts;
import dev.rumor.services.checks.CheckResults;
import dev.rumor.services.checks.CheckRunner;
import dev.rumor.services.checks.CheckSuspension;
import dev.rumor.services.checks.HealthRequests;
import dev.rumor.services.checks.OwnHealth;
import dev.rumor.services.checks.ScriptGuard;
import dev.rumor.services.checks.Withdrawals;
import dev.rumor.services.registry.BackgroundWrite;
import dev.rumor.services.registry.ConfiguredEntries;
import dev.rumor.services.registry.RegistrationEditor;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.services.registry.Registrations;
import dev.rumor.services.registry.TargetPolicy;
import dev.rumor.services.registry.Timers;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.Registration.Check;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// The instances and checks of this member. Any thread can call the public methods, which [Services] describes. Except
/// for the service files, the node must be ready or [know its registrations][#isLoaded].
public final class LocalServices {

    private final RegistrationStore store;
    private final TargetPolicy policy;
    private final Executor executor;
    private final OwnHealth health;
    private final Withdrawals withdrawals;
    private final HealthRequests requests;
    private final CheckAttempts attempts;
    private final CheckRunner runner;
    private final CheckSuspension suspension;
    private final ConfiguredEntries configured;
    private final List<Consumer<CheckState>> listeners = new CopyOnWriteArrayList<>();
    private final Map<String, String> serviceNames = new ConcurrentHashMap<>();
    private boolean isClosed;
    private volatile boolean isLoaded;

    LocalServices(
            RegistrationStore store,
            OwnHealth health,
            ServiceEngine.Options options,
            CheckProbe probe,
            Executor executor,
            Logger log) {
        this.health = health;
        this.store = store;
        this.executor = executor;
        this.policy = new TargetPolicy(options.checkNetworks(), options.allowsScripts());
        Timers timers = Timers.on(task -> executor.execute(() -> runUnlessClosed(task)));
        this.attempts = new CheckAttempts(policy, probe, InetAddress::getAllByName);
        BackgroundWrite results = new BackgroundWrite(
                this::writeResults,
                timers,
                problem -> log.warn("cannot store the state of an instance yet: {}", problem));
        this.configured = new ConfiguredEntries(store, policy, options.tags(), timers, log);
        CheckRunner.Attempts onExecutor =
                (check, receiver) -> attempts.start(check, result -> executor.execute(() -> receiver.accept(result)));
        this.runner = new CheckRunner(
                new ScriptGuard(onExecutor, configured::hasScript, timers),
                timers,
                health,
                results::request,
                state -> listeners.forEach(listener -> listener.accept(state)));
        this.suspension = new CheckSuspension(health, runner, log);
        this.withdrawals = new Withdrawals(store.stored(), health, results::request);
        this.requests = new HealthRequests(store, policy, runner, withdrawals, health, timers);
    }

    private CompletableFuture<?> writeResults() {
        return store.write(false, draft -> {
            runner.writeResults(draft);
            withdrawals.writeAll(draft);
        });
    }

    private void runUnlessClosed(Runnable task) {
        if (!isClosed) {
            task.run();
        }
    }

    /// @param isInherited whether a former origin of this member has written the entry
    void entryChanged(String path, Optional<Registration> entry, Instant written, boolean isInherited) {
        // The entries of a lost data directory end with its origin. A write would keep them.
        Optional<Registration> own = entry.filter(each -> !isInherited || hasAllDefinitions(each));
        Optional<Registration> before = store.entryChanged(path, own, isInherited);
        if (isClosed) {
            return;
        }
        own.ifPresentOrElse(
                each -> serviceNames.put(each.id(), each.serviceName()),
                () -> before.ifPresent(each -> serviceNames.remove(each.id())));
        runner.results().registrationChanged(before, own);
        runner.stored(checks(before), checks(own.flatMap(each -> store.stored().get(each.id()))));
        suspension.update(store.hasSuspendedChecks());
        if (before.isEmpty() && own.isPresent()) {
            resumeRequest(own.get().id(), written);
        }
        own.or(() -> before).map(Registration::id).ifPresent(withdrawals::compare);
    }

    private static List<Check> checks(Optional<Registration> entry) {
        return entry.map(Registration::checks).orElse(List.of());
    }

    private void resumeRequest(String id, Instant written) {
        health.formerRequest(id, written).ifPresent(request -> withdrawals.put(id, request));
        health.startSaving();
    }

    /// Call this after [#entryChanged] has received the stored registrations.
    void loaded() {
        if (!isLoaded
                && store.stored().instanceCount() > 0
                && store.stored().get("").orElseThrow().equals(Registration.PLAIN_MEMBER)) {
            resumeRequest("", Instant.EPOCH); // a plain member has no entry
        }
        isLoaded = !isClosed;
    }

    /// Whether the checks run. They also do while the node is too small for the keys of its cluster.
    public boolean isLoaded() {
        return isLoaded;
    }

    private static boolean hasAllDefinitions(Registration entry) {
        return entry.checks().stream()
                .allMatch(check -> check.definition() != null || check.state().isMaintenance());
    }

    void update() {
        runner.results().complete();
        runUnlessClosed(configured::update);
    }

    void close() {
        isClosed = true;
        isLoaded = false;
        health.close();
        runner.close();
    }

    void stopScripts() {
        attempts.stopScripts();
    }

    public CheckResults results() {
        return runner.results();
    }

    public void declareOwnPort(InetSocketAddress bound) {
        policy.declareOwnPort(bound);
    }

    /// Calls the listener when a result changes the status of a check, even if the node cannot store it. The
    /// listener must not block.
    public void onCheckChange(Consumer<CheckState> listener) {
        listeners.add(listener);
    }

    public CompletableFuture<Void> register(
            Rights rights, ChangeLog log, ServiceDefinition service, Services.OtherChecks others) {
        return store.admit(
                ServiceMemory.waiting(service),
                () -> edit(rights, log, true, editor -> editor.register(service, others))
                        .thenRun(requests.beginRegistration(service.id(), others == Services.OtherChecks.REMOVE, log))
                        .thenRun(() -> registered(service.id())));
    }

    private void registered(String id) {
        store.stored().get(id).ifPresent(instance -> instance.checks().forEach(runner::registeredAgain));
        health.publishIfOutdated();
    }

    public CompletableFuture<Boolean> deregister(Rights rights, ChangeLog log, String id) {
        return onExecutor(() -> requests.deregister(rights, log, id));
    }

    public CompletableFuture<Void> addCheck(Rights rights, ChangeLog log, CheckDefinition check) {
        return store.admit(
                ServiceMemory.waiting(check),
                () -> edit(rights, log, true, editor -> editor.addCheck(check)).thenRun(health::publishIfOutdated));
    }

    public CompletableFuture<Boolean> removeCheck(Rights rights, ChangeLog log, String id) {
        return onExecutor(() -> {
            Optional<String> maintained = RegistrationEditor.maintainedBy(id)
                    .filter(_ -> current().check(id).isPresent());
            if (maintained.isPresent()) {
                return requests.maintenance(rights, log, maintained.get(), false, "")
                        .thenApply(_ -> true);
            }
            AtomicBoolean existed = new AtomicBoolean();
            return edit(rights, log, false, editor -> existed.set(editor.removeCheck(id)))
                    .thenApply(_ -> existed.get());
        });
    }

    public CompletableFuture<Void> updateCheck(Rights rights, String id, CheckStatus status, String output) {
        return onExecutor(() -> requests.updateCheck(rights, id, status, output));
    }

    public CompletableFuture<Void> maintenance(
            Rights rights, ChangeLog log, String id, boolean isEnabled, String reason) {
        return onExecutor(() -> requests.maintenance(rights, log, id, isEnabled, reason));
    }

    /// Takes exactly these instances out of discovery. Nothing stores this, so it ends with the process.
    ///
    /// @param reasons by the id of the instance
    public void drain(Map<String, String> reasons) {
        executor.execute(() -> runUnlessClosed(() -> health.drain(reasons)));
    }

    /// Runs the checks of an instance now, in addition to their regular runs.
    public void runChecks(String id) {
        executor.execute(() -> checks(store.stored().get(id)).forEach(runner::runNow));
    }

    /// The name of the service of an instance.
    public Optional<String> serviceOf(String id) {
        return Optional.ofNullable(serviceNames.get(id));
    }

    public CompletableFuture<Void> replaceFromFiles(
            List<ServiceDefinition> services, List<CheckDefinition> checks, boolean isComplete) {
        return onExecutor(() -> {
            List<Runnable> registered = services.stream()
                    .map(each -> requests.beginRegistration(each.id(), false, ChangeLog.NONE))
                    .toList();
            return configured
                    .replaceFiles(services, checks, isComplete)
                    .thenRun(() -> registered.forEach(Runnable::run));
        });
    }

    public void stopScripts(Set<List<String>> scripts) {
        executor.execute(() -> configured.stopScripts(scripts));
    }

    public CompletableFuture<Services.Local> list(Rights rights) {
        return CompletableFuture.supplyAsync(() -> listNow(rights), executor);
    }

    private Services.Local listNow(Rights rights) {
        List<ServiceDefinition> services = new ArrayList<>();
        List<CheckState> checks = new ArrayList<>();
        for (Registration each : current().all()) {
            ServiceDefinition service = each.service();
            if (service != null && rights.allows(Rights.Action.REGISTER, service.name())) {
                services.add(service.withChecks(each.checks().stream()
                        .flatMap(check -> Optional.ofNullable(check.definition()).stream())
                        .toList()));
            } else if (service != null && rights.allows(Rights.Action.DISCOVER, service.name())) {
                services.add(service);
            } else if (service != null) {
                continue;
            }
            boolean isOwner = rights.allows(Rights.Action.REGISTER, each.serviceName());
            each.checks().forEach(check -> checks.add(isOwner ? runner.latestWithDetail(check) : runner.latest(check)));
            health.drainingOf(each.id()).ifPresent(checks::add);
        }
        services.sort(Comparator.comparing(ServiceDefinition::id));
        checks.sort(Comparator.comparing(CheckState::id));
        return new Services.Local(services, checks);
    }

    private Registrations current() {
        Registrations draft = store.stored().draft();
        withdrawals.writeAll(draft);
        return draft;
    }

    private CompletableFuture<Boolean> edit(
            Rights rights, ChangeLog log, boolean isLimited, Consumer<RegistrationEditor> change) {
        return store.write(isLimited, draft -> new RegistrationEditor(draft, rights, policy).track(log, change));
    }

    private <T> CompletableFuture<T> onExecutor(Supplier<CompletableFuture<T>> request) {
        return CompletableFuture.supplyAsync(request, executor).thenCompose(result -> result);
    }
}
