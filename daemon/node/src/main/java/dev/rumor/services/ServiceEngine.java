package dev.rumor.services;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.text.TerminalText;
import dev.rumor.host.keys.OwnedEntries;
import dev.rumor.host.keys.OwnedEntries.Value;
import dev.rumor.host.watch.SerialExecutor;
import dev.rumor.net.CheckProbe;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.protocol.Status;
import dev.rumor.wire.Registration;
import dev.rumor.wire.RegistrationCodec;
import java.io.IOException;
import java.nio.file.Path;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Passes the system entries and the member list of a node to its catalogue and to its own registrations.
public final class ServiceEngine {

    /// @param dataDir empty if the node keeps nothing on disk
    /// @param checkNetworks the networks to which checks may connect, in addition to this host
    public record Options(Optional<Path> dataDir, Map<String, String> tags, List<IpNetwork> checkNetworks) {

        public static final Options DEFAULT = new Options(Optional.empty(), Map.of(), List.of());
    }

    private final String name;
    private final Executor executor = new SerialExecutor("rumor-services");
    private final PublishedCatalog catalog = new PublishedCatalog();
    private final CatalogBuilder builder;
    private final CheckCipher cipher;
    private final LocalServices local;
    private final RateLimitedLog warnings;

    /// Changes that arrive while the executor is busy share one new catalogue.
    private final Queue<Runnable> changes = new ConcurrentLinkedQueue<>();

    /// The paths of the existing entries of each member.
    private final Map<String, Set<String>> paths = new HashMap<>();

    private @Nullable Status status;
    private boolean hasEntries;
    private boolean knowsAbsences;

    /// Create this object before the node starts.
    ///
    /// @throws IOException with a sentence for the user if the data directory has an unusable key
    public ServiceEngine(String name, Options options, OwnedEntries entries, CheckProbe probe, Logger log)
            throws IOException {
        this.name = name;
        builder = new CatalogBuilder(name, options.tags());
        cipher = new CheckCipher(options.dataDir());
        warnings = new RateLimitedLog(log::warn, System::nanoTime);
        local = new LocalServices(
                new RegistrationStore(name, entries, cipher, executor), options, probe, executor, log);
        RateLimitedLog results = new RateLimitedLog(log::info, System::nanoTime);
        local.onCheckChange(check -> results.log(TerminalText.escape("the check '" + check.id() + "' is "
                + check.status().label() + (check.output().isEmpty() ? "" : ": " + check.output()))));
        entries.observe(RegistrationStore.PREFIX, new Changes());
    }

    public PublishedCatalog catalog() {
        return catalog;
    }

    public LocalServices local() {
        return local;
    }

    /// Stops the checks, and fails the requests that wait for a change.
    public void close(String reason) {
        catalog.close(new NodeException(ErrorCode.STOPPED, reason));
        executor.execute(local::close);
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
            post(() -> {
                if (isComplete) {
                    hasEntries = true;
                    removeAllExcept(entries);
                }
                entries.forEach(ServiceEngine.this::apply);
            });
        }
    }

    private void post(Runnable change) {
        changes.add(change);
        executor.execute(this::applyChanges);
    }

    private void applyChanges() {
        for (int count = changes.size(); count > 0; count--) {
            changes.remove().run();
        }
        Status current = status;
        if (hasEntries && current != null) {
            builder.build().ifPresent(catalog::publish);
            if (knowsAbsences) {
                catalog.open();
            }
            local.update(current);
        }
    }

    private void removeAllExcept(List<Value> kept) {
        kept.forEach(entry -> forget(entry.writer().name(), entry.path()));
        paths.forEach((member, removed) -> removed.forEach(path -> {
            builder.setEntry(member, path, Optional.empty(), Instant.EPOCH);
            if (member.equals(name)) {
                local.entryChanged(path, Optional.empty(), false);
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
        String member = entry.writer().name();
        Optional<Registration> registration =
                Optional.ofNullable(entry.value()).flatMap(value -> decode(member, value));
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
                    status == null || !entry.writer().equals(status.origin()));
        }
    }

    private Optional<Registration> decode(String member, byte[] value) {
        try {
            return Optional.of(RegistrationCodec.decode(
                    value, encrypted -> member.equals(name) ? cipher.decrypt(encrypted) : Optional.empty()));
        } catch (IllegalArgumentException e) {
            warnings.log("ignoring an invalid registration of " + member + ": " + e.getMessage());
            return Optional.empty();
        }
    }
}
