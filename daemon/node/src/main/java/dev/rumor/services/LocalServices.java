package dev.rumor.services;

import dev.rumor.api.Services;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.Rights;
import dev.rumor.net.CheckProbe;
import dev.rumor.protocol.Status;
import dev.rumor.wire.Registration;
import dev.rumor.wire.Registration.Check;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// The instances and checks of this member. Any thread can call the public methods, which [Services] describes. Except
/// for the service files, the node must be ready.
public final class LocalServices {

    private final RegistrationStore store;
    private final TargetPolicy policy;
    private final Executor executor;
    private final CheckRunner runner;
    private final ConfiguredEntries configured;
    private final List<Consumer<CheckState>> listeners = new CopyOnWriteArrayList<>();
    private boolean isClosed;

    LocalServices(
            RegistrationStore store, ServiceEngine.Options options, CheckProbe probe, Executor executor, Logger log) {
        this.store = store;
        this.executor = executor;
        this.policy = new TargetPolicy(options.checkNetworks());
        Timers timers = Timers.on(task -> executor.execute(() -> runUnlessClosed(task)));
        CheckAttempts attempts = new CheckAttempts(policy, probe, InetAddress::getAllByName);
        BackgroundWrite results = new BackgroundWrite(
                this::writeResults, timers, problem -> log.warn("cannot publish the state of a check: {}", problem));
        this.runner = new CheckRunner(
                (check, receiver) -> attempts.start(check, result -> executor.execute(() -> receiver.accept(result))),
                timers,
                results::request,
                state -> listeners.forEach(listener -> listener.accept(state)));
        this.configured = new ConfiguredEntries(store, policy, options.tags(), timers, log);
    }

    private CompletableFuture<?> writeResults() {
        return store.write(false, runner::writeResults);
    }

    private void runUnlessClosed(Runnable task) {
        if (!isClosed) {
            task.run();
        }
    }

    /// @param isInherited whether a former origin of this member has written the entry
    void entryChanged(String path, Optional<Registration> entry, boolean isInherited) {
        // The entries of a lost data directory end with its origin. A write would keep them.
        Optional<Registration> own = entry.filter(each -> !isInherited || hasAllDefinitions(each));
        List<Check> before = store.entryChanged(path, own, isInherited);
        runUnlessClosed(
                () -> runner.stored(before, own.map(Registration::checks).orElse(List.of())));
    }

    private static boolean hasAllDefinitions(Registration entry) {
        return entry.checks().stream()
                .allMatch(check -> check.definition() != null || check.state().isMaintenance());
    }

    void update(Status status) {
        runner.results().complete();
        runUnlessClosed(() -> configured.update(status));
    }

    void close() {
        isClosed = true;
        runner.close();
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

    public CompletableFuture<Void> register(Rights rights, ServiceDefinition service, Services.OtherChecks others) {
        return edit(rights, true, editor -> editor.register(service, others), () -> registered(service.id()));
    }

    private void registered(String id) {
        store.stored().get(id).ifPresent(instance -> instance.checks().forEach(runner::registeredAgain));
    }

    public CompletableFuture<Boolean> deregister(Rights rights, String id) {
        return remove(rights, editor -> editor.deregister(id));
    }

    public CompletableFuture<Void> addCheck(Rights rights, CheckDefinition check) {
        return edit(rights, true, editor -> editor.addCheck(check), () -> {});
    }

    public CompletableFuture<Boolean> removeCheck(Rights rights, String id) {
        return remove(rights, editor -> editor.removeCheck(id));
    }

    public CompletableFuture<Void> updateCheck(Rights rights, String id, CheckStatus status, String output) {
        String kept = RegistrationEditor.shorten(output);
        return edit(
                rights,
                false,
                editor -> editor.updateCheck(id, status, kept),
                () -> runner.reported(id, new CheckProbe.Result(status, kept)));
    }

    public CompletableFuture<Void> maintenance(Rights rights, String id, boolean isEnabled, String reason) {
        return edit(rights, false, editor -> editor.maintenance(id, isEnabled, reason), () -> {});
    }

    public CompletableFuture<Void> replaceFromFiles(List<ServiceDefinition> services, List<CheckDefinition> checks) {
        return onExecutor(() -> configured.replaceFiles(services, checks).thenRun(() -> {}));
    }

    public CompletableFuture<Services.Local> list(Rights rights) {
        return CompletableFuture.supplyAsync(() -> listNow(rights), executor);
    }

    private Services.Local listNow(Rights rights) {
        List<ServiceDefinition> services = new ArrayList<>();
        List<CheckState> checks = new ArrayList<>();
        for (Registration each : store.stored().all()) {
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
            each.checks().forEach(check -> checks.add(runner.latest(check)));
        }
        services.sort(Comparator.comparing(ServiceDefinition::id));
        checks.sort(Comparator.comparing(CheckState::id));
        return new Services.Local(services, checks);
    }

    private CompletableFuture<Boolean> remove(Rights rights, Predicate<RegistrationEditor> removal) {
        AtomicBoolean existed = new AtomicBoolean();
        return edit(rights, false, editor -> existed.set(removal.test(editor)), () -> {})
                .thenApply(done -> existed.get());
    }

    /// @param stored runs before the next write begins
    private CompletableFuture<Void> edit(
            Rights rights, boolean isLimited, Consumer<RegistrationEditor> change, Runnable stored) {
        Consumer<Registrations> apply = draft -> change.accept(new RegistrationEditor(draft, rights, policy));
        return onExecutor(() -> store.write(isLimited, apply).thenRun(stored));
    }

    private CompletableFuture<Void> onExecutor(Supplier<CompletableFuture<Void>> request) {
        return CompletableFuture.supplyAsync(request, executor).thenCompose(result -> result);
    }
}
