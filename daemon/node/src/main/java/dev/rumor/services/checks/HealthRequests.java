package dev.rumor.services.checks;

import dev.rumor.api.ChangeLog;
import dev.rumor.api.NodeException;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Rights;
import dev.rumor.net.CheckProbe;
import dev.rumor.protocol.health.HealthAnnouncer;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.health.HealthNotice.State;
import dev.rumor.services.registry.NoticeItems;
import dev.rumor.services.registry.RegistrationEditor;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.services.registry.Registrations;
import dev.rumor.services.registry.ServiceChanges;
import dev.rumor.services.registry.TargetPolicy;
import dev.rumor.services.registry.Timers;
import dev.rumor.wire.entries.Registration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The requests that decide whether clients use an instance: reports of TTL checks, maintenance, and removals. They
/// take effect without the disk. Each one is answered when it is stored, or else when it is announced.
public final class HealthRequests {

    private final RegistrationStore store;
    private final TargetPolicy policy;
    private final CheckRunner runner;
    private final Withdrawals withdrawals;
    private final OwnHealth health;
    private final Timers timers;

    public HealthRequests(
            RegistrationStore store,
            TargetPolicy policy,
            CheckRunner runner,
            Withdrawals withdrawals,
            OwnHealth health,
            Timers timers) {
        this.store = store;
        this.policy = policy;
        this.runner = runner;
        this.withdrawals = withdrawals;
        this.health = health;
        this.timers = timers;
    }

    public CompletableFuture<Void> updateCheck(Rights rights, String id, CheckStatus status, String output) {
        return afterRegistration(store.stored().check(id).isPresent(), () -> {
            editor(rights, store.stored().ownerOf(id).map(Registration::id).orElse(""))
                    .verifyReport(id);
            boolean hasChanged = runner.reported(id, new CheckProbe.Result(status, RegistrationEditor.shorten(output)));
            return hasChanged ? write(draft -> runner.writeResult(id, draft)) : CompletableFuture.allOf();
        });
    }

    public CompletableFuture<Void> maintenance(
            Rights rights, ChangeLog log, String id, boolean isEnabled, String reason) {
        return afterRegistration(
                store.stored().get(id).isPresent(),
                () -> withdraw(
                        rights,
                        log,
                        id,
                        isEnabled
                                ? NoticeItems.ofInstance(id, State.MAINTENANCE, reason)
                                : NoticeItems.ofInstance(id, State.IN_SERVICE, ""),
                        editor -> editor.maintenance(id, isEnabled, reason)));
    }

    public CompletableFuture<Boolean> deregister(Rights rights, ChangeLog log, String id) {
        return afterRegistration(
                store.stored().get(id).isPresent(),
                () -> editor(rights, id).deregister(id)
                        ? withdraw(
                                        rights,
                                        log,
                                        id,
                                        NoticeItems.ofInstance(id, State.REMOVED, ""),
                                        editor -> editor.deregister(id))
                                .thenApply(_ -> true)
                        : CompletableFuture.completedFuture(false));
    }

    private CompletableFuture<Void> withdraw(
            Rights rights, ChangeLog log, String id, HealthNotice.Item request, Consumer<RegistrationEditor> change) {
        // The request takes effect now, and not with its write.
        editor(rights, id).track(log, change);
        CompletableFuture<Void> answer = write(draft -> change.accept(new RegistrationEditor(draft, rights, policy)));
        withdrawals.put(id, request);
        return answer;
    }

    /// Returns the task that follows a successful registration. If the map still lacks an earlier removal, the instance
    /// must begin like a new one nevertheless.
    public Runnable beginRegistration(String id, boolean endsMaintenance, ChangeLog log) {
        HealthNotice.Item earlier = withdrawals.get(id);
        return () -> {
            if (earlier == null || withdrawals.get(id) != earlier) {
                return;
            }
            boolean wasRemoved = earlier.state() == State.REMOVED;
            if (wasRemoved || endsMaintenance) {
                Optional<Registration> before = withWithdrawal(id).get(id);
                withdrawals.put(id, NoticeItems.ofInstance(id, State.IN_SERVICE, ""));
                ServiceChanges.compare(before, withWithdrawal(id).get(id), log);
            }
            if (wasRemoved) {
                store.stored().get(id).ifPresent(instance -> instance.checks().forEach(runner::restart));
                health.publishAll();
            }
        };
    }

    /// An editor that only validates a request for this instance.
    private RegistrationEditor editor(Rights rights, String id) {
        return new RegistrationEditor(withWithdrawal(id).draft(), rights, policy);
    }

    private Registrations withWithdrawal(String id) {
        Registrations draft = store.stored().draft();
        withdrawals.write(id, draft);
        return draft;
    }

    /// A client can use an id while its registration still waits for the disk.
    private <T> CompletableFuture<T> afterRegistration(boolean isKnown, Supplier<CompletableFuture<T>> request) {
        return isKnown
                ? request.get()
                : store.write(false, _ -> {}).exceptionally(_ -> false).thenCompose(_ -> request.get());
    }

    /// If the write fails, the [#runner] or the [#withdrawals] repeat it.
    private CompletableFuture<Void> write(Consumer<Registrations> change) {
        CompletableFuture<Boolean> written = store.write(false, change);
        CompletableFuture<Boolean> isStored = written.exceptionally(failure -> {
            if (NodeException.of(failure).code() == ErrorCode.STOPPED) {
                throw NodeException.of(failure);
            }
            return false;
        });
        Runnable cancel = timers.schedule(HealthAnnouncer.DELAY, () -> isStored.complete(false));
        return isStored.thenAccept(done -> {
            cancel.run();
            if (done) {
                health.publishIfOutdated();
            } else {
                health.publishAll();
            }
        });
    }
}
