package dev.rumor.services;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.LocalHost;
import dev.rumor.client.text.TerminalText;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.keys.replica.OwnedEntries;
import dev.rumor.keys.replica.OwnedEntries.Value;
import dev.rumor.keys.watch.SerialExecutor;
import dev.rumor.net.CheckProbe;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.services.catalog.CatalogBuilder;
import dev.rumor.services.catalog.ExternalServices;
import dev.rumor.services.catalog.PublishedCatalog;
import dev.rumor.services.checks.EvidenceStore;
import dev.rumor.services.checks.OwnHealth;
import dev.rumor.services.registry.CheckCipher;
import dev.rumor.services.registry.IpNetwork;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.services.registry.Timers;
import dev.rumor.wire.entries.CheckEvidence;
import dev.rumor.wire.entries.ExternalEntry;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.RegistrationCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Passes the system entries and the member list of a node to its catalogue and to its own registrations.
public final class ServiceEngine implements NodeFeature {

    /// @param dataDir empty if the node keeps nothing on disk
    /// @param checkNetworks the networks to which checks may connect, in addition to this host
    public record Options(
            Optional<Path> dataDir, Map<String, String> tags, List<IpNetwork> checkNetworks, boolean allowsScripts) {}

    private final String name;
    private final LocalHost host;
    private final OwnedEntries owned;
    private final Executor executor = new SerialExecutor("rumor-services");
    private final PublishedCatalog catalog = new PublishedCatalog();
    private final CatalogBuilder builder;
    private final CheckCipher cipher;
    private final LocalServices local;
    private final ExternalServices external;
    private final EvidenceStore evidence;
    private final OwnHealth health;
    private final RateLimitedLog warnings;

    /// Changes that arrive while the executor is busy share one new catalogue.
    private final Queue<Runnable> changes = new ConcurrentLinkedQueue<>();

    private final PendingEntries pending = new PendingEntries(this::post, this::apply);

    /// The paths of the existing entries of each member.
    private final Map<String, Set<String>> paths = new HashMap<>();

    private @Nullable Status status;
    private boolean hasEntries;
    private volatile boolean isClosed;
    private boolean knowsAbsences;

    /// Create this object before the node starts.
    ///
    /// @param grace the longest time without checks after which they keep their status
    /// @throws IOException with a sentence for the user if the data directory has an unusable key
    public ServiceEngine(
            String name, Options options, Duration grace, OwnedEntries entries, CheckProbe probe, Logger log)
            throws IOException {
        this.name = name;
        host = new LocalHost(name, options.tags());
        builder = new CatalogBuilder(name, options.tags());
        cipher = new CheckCipher(options.dataDir());
        warnings = new RateLimitedLog(log::warn, System::nanoTime);
        evidence = new EvidenceStore(options.dataDir());
        owned = entries;
        health = startHealth(grace, entries);
        local = new LocalServices(
                new RegistrationStore(name, entries, cipher, executor), health, options, probe, executor, log);
        RateLimitedLog results = new RateLimitedLog(log::info, System::nanoTime);
        local.onCheckChange(check -> results.log(TerminalText.escape("the check '" + check.id() + "' is "
                + check.status().label() + (check.output().isEmpty() ? "" : ": " + check.output()))));
        external = new ExternalServices(builder.external(), catalog, entries, executor);
        builder.external()
                .onHidden(node -> warnings.log("a member has the name of the external node '" + node
                        + "', and hides its services; rename the member, or"
                        + " remove the node with /v1/catalog/deregister"));
        entries.observe(RegistrationStore.PREFIX, new Changes());
    }

    private OwnHealth startHealth(Duration grace, OwnedEntries entries) {
        CheckEvidence loaded = evidence.load(grace, entries.olderReleaseStopped(), System.currentTimeMillis());
        // A member without checks saves all others the work for a notice.
        CheckEvidence former = loaded.with(new HealthNotice(
                loaded.notice().isUnchecked() && cipher.hasKey(),
                loaded.notice().items()));
        builder.setNotice(name, former.notice());
        entries.startWith(former.notice());
        Timers timers = Timers.on(task -> {
            if (!isClosed) {
                executor.execute(task);
            }
        });
        if (cipher.hasKey()) {
            timers.schedule(grace, this::expireEvidence);
        }
        return new OwnHealth(former, evidence, timers, notice -> {
            entries.announce(notice);
            builder.setNotice(name, notice);
            publishCatalog();
        });
    }

    /// A node that waits for its keys runs no checks.
    private void expireEvidence() {
        if (!local.isLoaded()) {
            health.expireEvidence();
        }
    }

    public LocalHost host() {
        return host;
    }

    public PublishedCatalog catalog() {
        return catalog;
    }

    public LocalServices local() {
        return local;
    }

    public ExternalServices external() {
        return external;
    }

    /// Stops the checks, and fails the requests that wait for a change.
    @Override
    public void close(String reason) {
        catalog.close(new NodeException(ErrorCode.STOPPED, reason));
        isClosed = true;
        executor.execute(local::close);
    }

    /// Waits for scripts and the disk after [#close], so do not call it on the event loop.
    @Override
    public void awaitEnd() {
        local.stopScripts();
        evidence.awaitEnd();
    }

    private final class Changes implements OwnedEntries.Observer {

        @Override
        public void membersChanged(Status current, boolean isCurrent) {
            post(() -> {
                status = current;
                knowsAbsences = isCurrent;
                builder.setMembers(current.members());
            });
        }

        @Override
        public void entriesChanged(List<Value> entries, boolean isComplete) {
            if (!isComplete) {
                pending.add(entries);
                return;
            }
            post(() -> {
                removeAllExcept(entries);
                entries.forEach(ServiceEngine.this::apply);
                if (!hasEntries) {
                    local.loaded();
                    health.allChecksRun();
                    hasEntries = true;
                }
            });
        }

        @Override
        public void ownEntriesFound(List<Value> entries) {
            post(() -> {
                if (cipher.hasKey()) {
                    health.mayLackChecks();
                }
                entries.forEach(ServiceEngine.this::apply);
                local.loaded();
            });
        }
    }

    private void post(Runnable change) {
        pending.endBatch();
        changes.add(change);
        executor.execute(this::applyChanges);
    }

    private void applyChanges() {
        for (int count = changes.size(); count > 0; count--) {
            changes.remove().run();
        }
        Status current = status;
        if (hasEntries && current != null) {
            publishCatalog();
            if (knowsAbsences) {
                catalog.open();
            }
            local.update();
        }
    }

    private void publishCatalog() {
        if (hasEntries) {
            builder.build().ifPresent(catalog::publish);
        }
    }

    private void removeAllExcept(List<Value> kept) {
        builder.external()
                .retain(kept.stream().filter(Value::isExternal).map(Value::path).collect(Collectors.toSet()));
        kept.stream()
                .filter(entry -> !entry.isExternal())
                .forEach(entry -> forget(entry.writer().name(), entry.path()));
        paths.forEach((member, removed) -> removed.forEach(path -> {
            builder.setEntry(member, path, Optional.empty(), Instant.EPOCH);
            if (member.equals(name)) {
                local.entryChanged(path, Optional.empty(), Instant.EPOCH, false);
            }
        }));
        paths.clear();
    }

    private void forget(String member, String path) {
        Set<String> ofMember = paths.get(member);
        if (ofMember != null && ofMember.remove(path) && ofMember.isEmpty()) {
            paths.remove(member);
        }
    }

    private void apply(Value entry) {
        if (entry.isExternal()) {
            applyExternal(entry);
            return;
        }
        String member = entry.writer().name();
        Optional<Registration> registration = Optional.ofNullable(entry.value()).flatMap(value -> decode(entry, value));
        if (registration.isPresent()) {
            paths.computeIfAbsent(member, none -> new HashSet<>()).add(entry.path());
        } else {
            forget(member, entry.path());
        }
        builder.setEntry(member, entry.path(), registration, entry.written());
        if (member.equals(name)) {
            local.entryChanged(
                    entry.path(),
                    registration,
                    entry.written(),
                    status == null || !entry.writer().equals(status.origin()));
        }
    }

    private void applyExternal(Value entry) {
        try {
            builder.setExternal(
                    entry.path(), Optional.ofNullable(entry.value()).map(ExternalEntry::decode), entry.written());
        } catch (IllegalArgumentException e) {
            builder.setExternal(entry.path(), Optional.empty(), entry.written());
            owned.reportUndecodable(entry, "external services");
            warnings.log("ignoring an invalid external registration by "
                    + entry.writer().name() + ": " + e.getMessage());
        }
    }

    private Optional<Registration> decode(Value entry, byte[] value) {
        String member = entry.writer().name();
        try {
            return Optional.of(RegistrationCodec.decode(
                    value, encrypted -> member.equals(name) ? cipher.decrypt(encrypted) : Optional.empty()));
        } catch (IllegalArgumentException e) {
            owned.reportUndecodable(entry, "services");
            warnings.log("ignoring an invalid registration of " + member + ": " + e.getMessage());
            return Optional.empty();
        }
    }
}
