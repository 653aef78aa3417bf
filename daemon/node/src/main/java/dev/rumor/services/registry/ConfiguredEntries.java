package dev.rumor.services.registry;

import dev.rumor.api.NodeException;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.Rights;
import dev.rumor.wire.entries.Registration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Publishes the member tags and the service files as soon as the node has the entries of its map.
public final class ConfiguredEntries {

    private final RegistrationStore store;
    private final TargetPolicy policy;
    private final Map<String, String> tags;
    private final BackgroundWrite tagWrite;
    private final BackgroundWrite fileWrite;

    /// Null if the last files are published.
    private @Nullable Consumer<Registrations> waitingFiles;

    /// The ids that incomplete sets of files have had since the start. No unread file can be their source.
    private Set<String> knownInstances = Set.of();

    private Set<String> knownChecks = Set.of();
    /// The arguments of the scripts in the current files.
    private Set<List<String>> scripts = Set.of();

    private Set<List<String>> stoppedScripts = Set.of();

    private boolean hasEntries;

    public ConfiguredEntries(
            RegistrationStore store, TargetPolicy policy, Map<String, String> tags, Timers timers, Logger log) {
        this.store = store;
        this.policy = policy;
        this.tags = tags;
        tagWrite = new BackgroundWrite(
                () -> store.write(false, this::putTags),
                timers,
                problem -> log.warn("cannot publish the tags yet: {}", problem));
        fileWrite = new BackgroundWrite(
                this::writeFiles, timers, problem -> log.warn("cannot publish the service files yet: {}", problem));
    }

    /// Call this only after the store has received the entries of the map.
    public void update() {
        if (!hasEntries || !member(store.stored()).memberTags().equals(tags)) {
            tagWrite.request();
        }
        hasEntries = true;
        if (waitingFiles != null) {
            fileWrite.request();
        }
    }

    private static Registration member(Registrations registrations) {
        return registrations.get("").orElseThrow();
    }

    private void putTags(Registrations draft) {
        Registration member = member(draft);
        if (!tags.isEmpty() || !member.memberTags().isEmpty()) {
            draft.put(new Registration(null, false, tags, member.checks()));
        }
    }

    /// See [Services#replaceFromFiles].
    public CompletableFuture<Boolean> replaceFiles(
            List<ServiceDefinition> services, List<CheckDefinition> checks, boolean isComplete) {
        Set<String> instanceIds = new HashSet<>(knownInstances);
        Set<String> checkIds = new HashSet<>(knownChecks);
        if (!isComplete) {
            services.forEach(each -> instanceIds.add(each.id()));
            checks.forEach(
                    each -> checkIds.add(RegistrationEditor.withIdAndName(each).id()));
        }
        Consumer<Registrations> files = draft -> new RegistrationEditor(draft, Rights.ALL, policy)
                .replaceFromFiles(
                        services,
                        checks,
                        id -> !isComplete && !instanceIds.contains(id),
                        id -> !isComplete && !checkIds.contains(id));
        files.accept(store.stored().draft()); // reports errors also if the files must wait
        waitingFiles = files;
        Set<List<String>> previousScripts = scripts;
        scripts = scriptsOf(services, checks); // a removed script stops even if the disk is full
        return writeFiles()
                .exceptionally(thrown -> {
                    NodeException failure = NodeException.of(thrown);
                    if (failure.code() == ErrorCode.TOO_LARGE) {
                        forget(files);
                        scripts = previousScripts;
                        throw failure;
                    }
                    fileWrite.request();
                    return false;
                })
                .thenApply(done -> {
                    knownInstances = instanceIds;
                    knownChecks = checkIds;
                    return done;
                });
    }

    private static Set<List<String>> scriptsOf(List<ServiceDefinition> services, List<CheckDefinition> checks) {
        return Stream.concat(services.stream().flatMap(each -> each.checks().stream()), checks.stream())
                .filter(check -> check.kind() == CheckDefinition.Kind.SCRIPT)
                .map(CheckDefinition::args)
                .collect(Collectors.toSet());
    }

    public boolean hasScript(List<String> args) {
        return scripts.contains(args) && !stoppedScripts.contains(args);
    }

    public void stopScripts(Set<List<String>> stopped) {
        stoppedScripts = stopped;
    }

    private CompletableFuture<Boolean> writeFiles() {
        Consumer<Registrations> files = waitingFiles;
        if (files == null || !hasEntries) {
            return CompletableFuture.completedFuture(false);
        }
        return store.write(true, files).thenApply(done -> {
            forget(files);
            return done;
        });
    }

    private void forget(Consumer<Registrations> files) {
        if (files.equals(waitingFiles)) {
            waitingFiles = null;
        }
    }
}
