package dev.rumor.client.jobs;

import dev.rumor.client.KeyScope;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.files.FileSet;
import dev.rumor.client.cli.files.FileWrites;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.watch.CommandGate;
import dev.rumor.client.cli.watch.HostLookups;
import dev.rumor.client.text.ShortList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Applies each state of a job's sources, and describes the result for deployments and `rumor doctor`.
@NullMarked
final class JobUpdater {

    /// No text quotes a secret.
    ///
    /// @param failure why the program does not run with the current keys
    /// @param problem also names keys and instances that are left out; empty if there is none
    /// @param isNew whether the keys, or one of these instances, were tried for the first time
    /// @param ignored a warning about a key that would change the files if a manifest listed it, or empty
    /// @param isInstalled whether the files are made of the given keys. The program can have failed nevertheless
    /// @param unlisted all keys that the job leaves out because no manifest lists them
    record Outcome(
            Optional<CommandGate.Failure> failure,
            String problem,
            KeyScope scope,
            boolean isNew,
            String ignored,
            boolean isInstalled,
            Set<String> unlisted) {}

    private final Layers layers;
    private final FileSet files;
    private final Renderer renderer;
    private final Pipeline pipeline;
    private final Reloads reloads;
    private final InterruptedReloads interruptions;
    private final ChangeSearch search;
    private final SavedData saved;
    private final Path rolloutFile;
    private Optional<BeforeRollout> rollout;
    private @Nullable KeyState attempted;

    /// Either the keys of [#attempted], or the reason why the job does not try them.
    private Optional<Layers.Merged> wanted = Optional.empty();

    private Optional<StepFailure> refusal = Optional.empty();
    private boolean hasProblem;
    private boolean defersReload;
    private Set<String> lastOmitted = Set.of();

    JobUpdater(
            Layers layers,
            FileSet files,
            Map<String, String> connection,
            LongPredicate pause,
            Reloads reloads,
            InterruptedReloads interruptions,
            Consumer<String> log) {
        this.interruptions = interruptions;
        this.reloads = reloads;
        this.layers = layers;
        this.files = files;
        renderer = new Renderer(layers.job(), false, log);
        pipeline = new Pipeline(layers.job(), renderer, files, connection, pause, reloads, interruptions, log);
        search = new ChangeSearch(pipeline, HostLookups::unresolved);
        saved = new SavedData(files.privateDirectory(), layers);
        search.working = saved.data();
        rolloutFile = files.privateDirectory().resolve("rollout");
        rollout = BeforeRollout.load(rolloutFile, layers);
    }

    String savedCursor() {
        return saved.cursor();
    }

    /// See [Pipeline#deferReload]. The saved data remains, so the next run can return to it if the program fails.
    void deferReload() {
        defersReload = true;
        pipeline.deferReload();
    }

    long pauseEndNanos() {
        return pipeline.pauseEndNanos();
    }

    /// @param isRetry whether to try the changes again that have failed
    /// @throws Reloads.Outdated if the caller has to repeat the call with a newer state
    Outcome update(KeyState state, SortedMap<String, Instance> instances, boolean isRetry) {
        boolean isNew = attempted == null || !state.repeats(attempted);
        attempted = null; // the keys remain new if the search ends without a result
        reloads.beginUpdate(state.writes().newestId());
        if (isNew || isRetry) {
            chooseKeys(state);
        }
        if (isRetry) {
            search.retryInstances();
        }
        if (isNew || !hasProblem) { // a rejected change is not rendered again, but the keys of its fix must count
            renderer.readNames.clear();
            renderer.readPrefixes.clear();
        }
        ChangeSearch.Result result =
                defersReload ? search(instances, isNew) : searchUnlessInterrupted(state, instances, isNew);
        attempted = state;
        reloads.endUpdate(result.failure().filter(each -> each.wasReloaded).isPresent());
        Optional<StepFailure> failure = refusal.or(result::failure)
                .or(() -> emptiedService(instances, result))
                .or(() -> unsignedRollout(state));
        try {
            if (result.repair().isPresent()) {
                force(result.repair().get());
            } else if (isNew
                    && !result.works()
                    && failure.filter(each -> each.wasReloaded).isPresent()) {
                keepRevert(state);
            }
            if (!defersReload) {
                saved.save(search.working, state.cursor());
            }
        } catch (IOException | StepFailure e) {
            failure = failure.or(() -> Optional.of(new StepFailure(StepFailure.describe(e))));
        }
        Optional<CommandGate.Failure> published = failure.map(this::publish);
        List<String> withheld = withheld();
        String ignored = ignored(withheld);
        String problem = published
                .map(CommandGate.Failure::reason)
                .or(() -> describe(result.omitted()))
                .orElse(ignored);
        hasProblem = !problem.isEmpty();
        boolean omitsMore =
                !isRetry && !lastOmitted.containsAll(result.omitted().keySet());
        lastOmitted = result.omitted().keySet();
        return new Outcome(
                published,
                problem,
                reportedScope(withheld),
                isNew || omitsMore,
                ignored,
                isInstalled(),
                Set.copyOf(wanted.map(Layers.Merged::unlisted).orElse(List.of())));
    }

    private ChangeSearch.Result searchUnlessInterrupted(
            KeyState state, SortedMap<String, Instance> instances, boolean isNew) {
        Optional<StepFailure> refused = interruptions.beginUpdate(state.writes().newestId());
        if (refused.isPresent()) {
            return new ChangeSearch.Result(refused, new TreeMap<>(), false, Optional.empty());
        }
        ChangeSearch.Result result = search(instances, isNew);
        interruptions.endUpdate(
                result.failure().isEmpty() && layers.job().target().directory().isPresent());
        return result;
    }

    private ChangeSearch.Result search(SortedMap<String, Instance> instances, boolean isNew) {
        Optional<JobData.Keys> keys = wanted.map(Layers.Merged::keys);
        ChangeSearch.Result result = search.update(keys, instances);
        if (isNew && keys.isPresent() && emptiedService(instances, result).isPresent()) {
            // The earlier keys have rejected the instances, and the new ones can be the repair.
            search.retryKeys();
            search.retryInstances();
            return search.update(keys, instances);
        }
        return result;
    }

    /// The files must lead to at least one healthy instance of each service that has one.
    private Optional<StepFailure> emptiedService(SortedMap<String, Instance> healthy, ChangeSearch.Result result) {
        Map<String, Instance> installed = search.working == null ? Map.of() : search.working.instances();
        Set<String> served = healthy.values().stream()
                .filter(each -> Optional.ofNullable(installed.get(each.key()))
                        .map(Instance::line)
                        .equals(Optional.of(each.line())))
                .map(Instance::service)
                .collect(Collectors.toSet());
        return healthy.values().stream()
                .filter(each -> !served.contains(each.service()))
                .flatMap(each -> Stream.ofNullable(result.omitted().get(each.key()))
                        .map(cause -> new StepFailure(
                                "left out every healthy instance of '" + each.service() + "', such as " + each.key()
                                        + ": " + cause.reason(),
                                cause.details,
                                false)))
                .findFirst();
    }

    private boolean isInstalled() {
        JobData working = search.working;
        return working != null && wanted.map(Layers.Merged::keys).equals(Optional.of(working.keys()));
    }

    private void chooseKeys(KeyState state) {
        search.retryKeys();
        try {
            endRollout(state);
            JobData working = search.working;
            if (!state.hadKeys() && working != null && !working.keys().values().isEmpty()) {
                throw RumorException.failed("the node has no keys of the sources, but it may have lost its data;"
                        + " the files remain until one is set");
            }
            Layers.Merged merged = layers.merge(state);
            if (working == null) {
                renderer.requireFiles(merged.keys());
            } else {
                layers.requireListed(working.keys(), merged, state);
            }
            noteRollout(state, merged);
            wanted = Optional.of(merged);
            refusal = Optional.empty();
        } catch (IOException | StepFailure | RumorException e) {
            wanted = Optional.empty();
            refusal = Optional.of(new StepFailure(StepFailure.describe(e)));
        }
    }

    private void endRollout(KeyState state) throws IOException, StepFailure {
        if (rollout.isPresent()) {
            boolean isWithdrawn = rollout.get().isWithdrawn(state.writes());
            if (isWithdrawn) {
                returnTo(rollout.get());
                saved.save(search.working, state.cursor());
            }
            if (isWithdrawn || !rollout.get().isStaged(state.writes())) {
                Files.deleteIfExists(rolloutFile);
                rollout = Optional.empty();
            }
        }
        if (rollout.isEmpty()) {
            files.forgetOriginals();
        }
    }

    private void returnTo(BeforeRollout before) throws IOException, StepFailure {
        JobData staged = search.working;
        search.working = before.data().orElse(null);
        files.restoreOriginals();
        try {
            if (staged != null && before.data().isPresent()) {
                force(new JobData(before.data().get().keys(), staged.instances()));
                return;
            }
        } catch (StepFailure e) {
            // The earlier template refuses a newer instance, but the earlier files have worked.
        }
        pipeline.force(before.files());
    }

    private void force(JobData data) throws StepFailure {
        pipeline.force(renderer.render(data).files());
        search.working = data;
    }

    /// Saves the current files before any staged value reaches them. An ignored key must not cause a return to
    /// them.
    private void noteRollout(KeyState state, Layers.Merged merged) throws IOException {
        Map<String, List<String>> noted = rollout.map(BeforeRollout::staged).orElse(Map.of());
        Map<String, ByteBuffer> current =
                search.working == null ? Map.of() : search.working.keys().values();
        Map<String, List<String>> staged = BeforeRollout.stagedIn(state.writes());
        staged.keySet()
                .removeIf(key -> !noted.containsKey(key)
                        && (merged.overridden().contains(key)
                                || merged.unlisted().contains(key)
                                || !layers.differs(key, current, merged.keys().values())));
        if (!staged.equals(noted)) {
            BeforeRollout next = rollout.map(open -> new BeforeRollout(staged, open.files(), open.data()))
                    .orElseGet(() -> new BeforeRollout(staged, files.lastGood(), Optional.ofNullable(search.working)));
            next.save(rolloutFile, layers.fingerprint());
            rollout = Optional.of(next);
        }
    }

    /// The previous files fail too, and may be the reason why the program cannot start.
    private void keepRevert(KeyState state) throws StepFailure {
        JobData working = search.working;
        if (working != null
                && wanted.isPresent()
                && layers.isRevert(working.keys(), wanted.get().keys(), state)) {
            force(new JobData(wanted.get().keys(), working.instances()));
        }
    }

    /// An ignored key must not count as tested.
    private Optional<StepFailure> unsignedRollout(KeyState state) {
        return withheld().stream()
                .filter(state.writes().staged()::containsKey)
                .findFirst()
                .map(key -> new StepFailure("no manifest lists '" + key + "'; use 'rumor deploy --sign'"));
    }

    /// The keys that would affect the files if a manifest listed them.
    private List<String> withheld() {
        return scope(Set.of()).affected(wanted.map(Layers.Merged::unlisted).orElse(List.of()));
    }

    /// A manifest matters only while a new one alone could change the files.
    private KeyScope reportedScope(List<String> withheld) {
        return scope(wanted.isEmpty() || !withheld.isEmpty() ? layers.manifests() : Set.of());
    }

    private KeyScope scope(Set<String> manifests) {
        boolean knowsReads = wanted.isPresent() && search.working != null;
        return new KeyScope(
                layers.prefixes(),
                Set.copyOf(renderer.readNames),
                knowsReads ? List.copyOf(renderer.readPrefixes) : List.of(""),
                layers.job().patterns(),
                wanted.map(Layers.Merged::overridden).orElse(Set.of()),
                manifests);
    }

    private Optional<String> describe(SortedMap<String, StepFailure> omitted) {
        String more = ShortList.more(omitted.size() - 1);
        return omitted.entrySet().stream()
                .findFirst()
                .map(first -> "left out the change of the instance " + first.getKey() + more + ": "
                        + publish(first.getValue()).reason());
    }

    private static String ignored(List<String> withheld) {
        return withheld.stream()
                .findFirst()
                .map(key -> "ignores '" + key + "', which no manifest lists; sign or delete it")
                .orElse("");
    }

    /// The details of a job with secrets stay in a private file.
    private CommandGate.Failure publish(StepFailure failure) {
        if (layers.job().identity().isEmpty() || failure.details.isEmpty()) {
            return new CommandGate.Failure(failure.reason(), failure.details);
        }
        Path file = files.privateDirectory().resolve("error");
        try {
            FileWrites.replacePrivately(
                    file, (failure.reason() + "\n" + failure.details + "\n").getBytes(StandardCharsets.UTF_8));
            return new CommandGate.Failure(failure.reason() + "; see " + file, "");
        } catch (IOException e) {
            return new CommandGate.Failure(failure.reason() + "; " + FileWrites.message(e), "");
        }
    }
}
