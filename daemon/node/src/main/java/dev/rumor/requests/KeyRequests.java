package dev.rumor.requests;

import dev.rumor.api.Batches;
import dev.rumor.api.JobWatch;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.KeyView;
import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.Session.Written;
import dev.rumor.api.WriteNote;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.Callback;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.keys.history.Authorship;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.keys.watch.KeyWatcher;
import dev.rumor.keys.watch.KeyWatchers;
import dev.rumor.keys.watch.ShownKeys;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Change;
import dev.rumor.usage.ReadNotes;
import dev.rumor.wire.questions.ForgetCodec;
import dev.rumor.wire.records.CursorCodec;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The requests of one client for keys. Reads use the event loop only if they have to wait.
///
/// @param maxWait see [dev.rumor.api.NodeApi#open]
record KeyRequests(NodeRequests parts, Principal client, Duration maxWait, ReadMode mode) {

    private static final String NO_KEYS = "the node has not received the keys of its cluster";

    /// A watcher can come from a node that had more changes than this one, and must not receive them again. Its
    /// wait has a limit, because that node may have failed before it sent its last changes.
    private static final Duration MAX_CURSOR_WAIT = Duration.ofSeconds(5);

    /// A node can be cut off from its seeds forever, so its clients get the reason before their own time limit.
    private static final Duration MAX_CLUSTER_WAIT = Duration.ofSeconds(4);

    private KeyValues keys() {
        return parts.keys();
    }

    /// The application that contains the node has no token.
    boolean isVerified() {
        return parts.security() != null && client != ApplicationSession.APPLICATION;
    }

    String clientName() {
        return isVerified() ? client.rights().name() : mode.stated();
    }

    // --- reads

    private ReadNotes notes() {
        return mode.isInspecting()
                ? ReadNotes.NONE
                : parts.rollouts().localUsers().notesOf(clientName(), client);
    }

    private ShownKeys shown() {
        ShownKeys shown = keys().watchers().shown();
        return mode.isStable() ? shown.withoutStaged() : shown;
    }

    void get(String key, String after, Answer<Optional<KeyValue>> answer) {
        checkGet(key);
        if (keys().isOwnWrite(key)
                && (after.isEmpty() || keys().watchers().snapshot().contains(position(after)))) {
            answer.succeeded(read(key));
            return;
        }
        whenReadable(after, answer, () -> {
            checkRight(key); // the rights can change while the request waits
            answer.succeeded(read(key));
        });
    }

    void view(Answer<KeyView> answer) {
        KeyWatchers watchers = keys().watchers();
        whenReadable("", answer, () -> answer.succeeded(new SnapshotView(shown(), watchers, client, notes())));
    }

    void ready(Answer<Boolean> answer) {
        whenReadable("", answer, () -> answer.succeeded(true));
    }

    /// Runs the action when the node knows the members of its cluster.
    void whenSynchronised(Answer<?> answer, Runnable action) {
        answer.runOnLoop(() -> {
            if (keys().contact().isSynchronised()) {
                action.run();
            } else {
                whenReadable("", answer, action);
            }
        });
    }

    Optional<KeyValue> read(String key) {
        ShownKeys shown = shown();
        Optional<KeyValue> found = find(key, shown);
        notes().got(key, found.orElse(null), shown.staged());
        return found;
    }

    /// The staged values are read before the map, because the end of a rollout changes the map first.
    private Optional<KeyValue> find(String key, ShownKeys shown) {
        return shown.staged().isEmpty()
                ? Optional.ofNullable(keys().map().get(key)).map(KeyMapper::value)
                : shown.get(key);
    }

    Iterator<KeyValue> readAll(String prefix) {
        ShownKeys shown = shown();
        Stream<KeyValue> all =
                shown.staged().isEmpty() ? keys().map().stream(prefix).map(KeyMapper::value) : shown.stream(prefix);
        Iterator<KeyValue> allowed = all.filter(entry -> client.rights().allows(Rights.Action.GET, entry.key()))
                .iterator();
        return notes().listed(prefix, shown.staged(), allowed);
    }

    void usage(String key, boolean isPrefix, Answer<KeyUsage> answer) {
        if (!isPrefix) {
            checkGet(key);
        } else if (key.length() > Change.MAX_KEY_BYTES) {
            Checks.key(key, 0);
        }
        Checks.allow(client.rights().watchDenial(key));
        Runnable ask = () ->
                parts.rollouts().users().usage(key, isPrefix, client.rights()).thenAccept(answer::succeeded);
        onLoopWhenReadable(answer, ask);
    }

    void forgetReader(String key, boolean isPrefix, String reader, String host, Answer<List<String>> answer) {
        if (!isPrefix || key.length() > Change.MAX_KEY_BYTES) {
            Checks.key(key, 0);
        }
        if (reader.isEmpty() || reader.length() > Change.MAX_KEY_BYTES) {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "the name of the client needs 1 to " + Change.MAX_KEY_BYTES
                            + " characters; 'rumor usage' shows the names");
        }
        Checks.allow(client.rights().denial(Rights.Action.SET, key));
        String writable = IntStream.range(0, key.length())
                .mapToObj(end -> key.substring(0, end))
                .filter(prefix -> client.rights().allows(Rights.Action.SET, prefix))
                .findFirst()
                .orElse(key);
        Runnable ask = () -> {
            parts.rollouts().users().forget(new ForgetCodec.Order(key, isPrefix, reader, host, writable), answer);
            parts.log()
                    .info(
                            "{} at {} asks to forget the reader '{}' of '{}'",
                            TerminalText.escape(clientName()),
                            client.address(),
                            TerminalText.escape(reader),
                            TerminalText.escape(key));
        };
        onLoopWhenReadable(answer, ask);
    }

    void history(String key, String after, Answer<List<KeyValue>> answer) {
        checkGet(key);
        whenReadable(
                after,
                answer,
                () -> answer.runOnLoop(() -> {
                    checkRight(key);
                    keys().history(key, answer);
                }));
    }

    private void checkGet(String key) {
        Checks.key(key, 0);
        checkRight(key);
    }

    private void checkRight(String key) {
        Checks.allow(client.rights().denial(Rights.Action.GET, key));
    }

    void list(String prefix, Answer<Iterator<KeyValue>> answer) {
        Checks.allow(client.rights().watchDenial(prefix));
        whenReadable(
                "",
                answer,
                () -> answer.succeeded(keys().watchers().oldSnapshots().limit(readAll(prefix))));
    }

    /// Runs the action at once, on the calling thread, if it need not wait.
    void whenReadable(String after, Answer<?> answer, Runnable action) {
        Map<Origin, Long> position = after.isEmpty() ? Map.of() : position(after);
        if (keys().isReadable(position)) {
            action.run();
        } else {
            String goal = after.length() > CursorTracker.SHORT_CHARACTERS ? "the cursor" : after;
            String late = after.isEmpty() ? NO_KEYS : "the node has not received the changes up to " + goal;
            answer.runOnLoop(() -> {
                failWithoutCluster(MAX_CLUSTER_WAIT, answer);
                awaitCursor(position, maxWait, late, answer, action);
            });
        }
    }

    void onLoopWhenReadable(Answer<?> answer, Runnable action) {
        whenReadable("", answer, () -> answer.runOnLoop(action));
    }

    /// Runs on the event loop.
    private Future<?> failWithoutCluster(Duration limit, Answer<?> answer) {
        Runnable check = () -> keys().whyNotReady().ifPresent(answer::failed);
        Future<?> timer =
                parts.node().loop().scheduleWithFixedDelay(check, limit.toMillis(), 1_000, TimeUnit.MILLISECONDS);
        answer.whenComplete((result, failure) -> timer.cancel(false));
        return timer;
    }

    private Map<Origin, Long> position(String after) {
        try {
            RecordId id = RecordId.parse(after);
            return Map.of(ApiMapper.origin(id), id.number());
        } catch (IllegalArgumentException notAnId) {
            return cursor(after);
        }
    }

    private Map<Origin, Long> cursor(String text) {
        return Checks.parse(() -> parts.subscriptions().cursorCodec().decode(text));
    }

    /// A cursor can name a list of removed origins that the map receives only during the first wait.
    private void awaitCursor(Map<Origin, Long> cursor, Duration limit, String late, Answer<?> answer, Runnable action) {
        Runnable check = () -> {
            if (keys().watchers().snapshot().contains(cursor)) {
                action.run();
            } else {
                answer.failed(new NodeException(ErrorCode.NOT_READY, late));
            }
        };
        await(recordsOf(cursor), limit, late, answer, () -> await(recordsOf(cursor), limit, late, answer, check));
    }

    private Map<Origin, Long> recordsOf(Map<Origin, Long> cursor) {
        return keys().watchers().snapshot().recordsOf(cursor);
    }

    /// Runs on the event loop.
    ///
    /// @param late the problem if the time limit is exceeded
    private void await(Map<Origin, Long> position, Duration limit, String late, Answer<?> answer, Runnable action) {
        await(callback -> keys().whenReadable(position, callback), limit, late, answer, action);
    }

    /// @param condition starts to wait, and returns a task that stops waiting
    private void await(
            Function<Callback<Void>, Runnable> condition,
            Duration limit,
            String late,
            Answer<?> answer,
            Runnable action) {
        Answer<Boolean> readable = new Answer<>(parts.node());
        Runnable stopWaiting = condition.apply(readable.then(none -> readable.succeeded(true)));
        if (!readable.isDone()) {
            Runnable expire = () -> readable.failed(keys().whyNotReady()
                    .orElse(new NodeException(ErrorCode.NOT_READY, late + " within " + Quantity.format(limit))));
            Future<?> timer = parts.node().loop().schedule(expire, limit.toMillis(), TimeUnit.MILLISECONDS);
            readable.whenComplete((done, failure) -> {
                timer.cancel(false);
                stopWaiting.run();
            });
            answer.whenComplete((result, failure) -> parts.node().tryPost(() -> readable.cancel(false)));
        }
        readable.whenComplete((done, failure) -> {
            if (failure == null) {
                answer.run(same -> action.run());
            } else {
                answer.completeExceptionally(failure);
            }
        });
    }

    // --- watchers

    void watch(String prefix, String cursor, boolean follows, boolean usesSuffixes, Answer<Batches<KeyBatch>> answer) {
        watch(List.of(prefix), cursor, follows, watcher -> useSuffixes(watcher, usesSuffixes), notes(), answer);
    }

    void watch(JobWatch job, String cursor, boolean usesSuffixes, Answer<Batches<KeyBatch>> answer) {
        ReadNotes notes = mode.isInspecting()
                ? ReadNotes.NONE
                : parts.rollouts().localUsers().notesOf(clientName(), client, job);
        Consumer<KeyWatcher> configure = watcher -> {
            useSuffixes(watcher, usesSuffixes);
            watcher.markAsJob();
        };
        watch(job.prefixes(), cursor, true, configure, notes, answer);
    }

    private static void useSuffixes(KeyWatcher watcher, boolean isAccepted) {
        if (isAccepted) {
            watcher.useSuffixes();
        }
    }

    /// The stream opens at once, also if the node is not ready. A browser does not reconnect after an error.
    private void watch(
            List<String> prefixes,
            String cursor,
            boolean follows,
            Consumer<KeyWatcher> configure,
            ReadNotes notes,
            Answer<Batches<KeyBatch>> answer) {
        Rights rights = client.rights();
        PermittedKeys.check(prefixes, rights);
        boolean isRestored = !cursor.isEmpty() && isFromBeforeRestore(cursor);
        Map<Origin, Long> position = cursor.isEmpty() || isRestored ? Map.of() : cursor(cursor);
        KeyWatcher watcher =
                keys().watchers().create(prefixes, cursor.isEmpty() ? null : position, follows, mode.isStable());
        configure.accept(watcher);
        if (isRestored) {
            watcher.startWithReset();
        }
        Answer<Boolean> readable = new Answer<>(parts.node());
        Batches<KeyBatch> batches = new PermittedKeys(watcher, prefixes, rights, client, () -> readable.cancel(false));
        Batches<KeyBatch> stream =
                notes.watched(new ReadNotes.Watch(prefixes, !cursor.isEmpty(), follows), watcher::sentStaged, batches);
        if (keys().isReadable(position)) {
            // A change that follows the answer must cause an event, so the answer waits for the watcher.
            readable.succeeded(true);
            watcher.start(() -> ClientStream.pass(stream, answer));
            return;
        }
        readable.runOnLoop(() -> awaitStart(position, readable));
        readable.whenComplete((done, failure) -> {
            if (isRestored && !isFromBeforeRestore(cursor)) {
                watcher.close(); // the client gets the error when it reconnects
            } else if (failure == null || NodeException.of(failure).code() == ErrorCode.NOT_READY) {
                // After the time limit for the cursor, the watcher gets a reset and the values that the node has.
                watcher.start(() -> {});
            } else {
                watcher.close();
                answer.completeExceptionally(failure);
            }
        });
        ClientStream.pass(stream, answer);
    }

    /// Whether the cursor names another cluster, from whose backup this one may come. Only a ready node can rule that
    /// out.
    private boolean isFromBeforeRestore(String cursor) {
        CursorCodec codec = CursorCodec.of(cursor);
        if (codec.cluster().equals(parts.subscriptions().cursorCodec().cluster())) {
            return false;
        }
        Map<Origin, Long> position = Checks.parse(() -> codec.decode(cursor));
        return !keys().isReadable(Map.of()) || !keys().watchers().snapshot().isUnrelatedTo(position);
    }

    private void awaitStart(Map<Origin, Long> position, Answer<Boolean> started) {
        Runnable awaitCursor = () -> awaitCursor(position, MAX_CURSOR_WAIT, "", started, () -> started.succeeded(true));
        if (keys().isReadable(Map.of())) {
            awaitCursor.run();
        } else {
            started.onCancel(keys().whenReadable(Map.of(), started.then(none -> awaitCursor.run())));
        }
    }

    // --- writes

    Authorship authorship(WriteNote note) {
        return Authorship.of(isVerified() ? client.rights().name() : "", note);
    }

    /// Runs on the event loop. A condition of a client that holds for outdated keys would replace a newer value.
    void whenCheckable(List<KeyChange> changes, Answer<?> answer, Runnable action) {
        if (changes.stream().anyMatch(each -> each.expected().isPresent())) {
            whenCurrent(System.nanoTime(), answer, action);
        } else {
            action.run();
        }
    }

    void current(Answer<Boolean> answer) {
        onLoopWhenReadable(answer, () -> whenCurrent(System.nanoTime(), answer, () -> answer.succeeded(true)));
    }

    private void whenCurrent(long beganNanos, Answer<?> answer, Runnable action) {
        if (parts.majority().isCurrent()) {
            whenWritable(answer, action); // a member that was removed meanwhile first copies the keys
        } else if (parts.majority().isCutOffFor(MAX_CLUSTER_WAIT)
                || System.nanoTime() - beganNanos >= MAX_CLUSTER_WAIT.toNanos()) {
            throw parts.majority().refusal();
        } else {
            answer.runOnLoopAfter(50, () -> whenCurrent(beganNanos, answer, action));
        }
    }

    /// Ignores the rules for values and the majority, which never block a revert or an undo.
    void write(List<KeyChange> changes, boolean isRevert, WriteNote note, Wait wait, Answer<Written> answer) {
        write(changes, isRevert, note, wait, answer, Runnable::run);
    }

    /// @param validation gets the write when the map accepts it; see [SchemaRequests#whenValid]
    void write(
            List<KeyChange> changes,
            boolean isRevert,
            WriteNote note,
            Wait wait,
            Answer<Written> answer,
            Consumer<Runnable> validation) {
        Authorship by = authorship(note);
        Rights rights = client.rights();
        for (int k = 0; k < changes.size(); k++) {
            Checks.key(changes.get(k).key(), k);
            Checks.allow(
                    rights.changeDenial(
                            changes.get(k).key(), changes.get(k).expected().isPresent()),
                    k);
        }
        String first = changes.isEmpty() ? "" : changes.getFirst().key();
        Runnable write = () -> {
            refuseStagedConditions(changes);
            boolean existed = keys().map().get(first) != null
                    || shown().staged().find(first) != null
                    || !rights.allows(Rights.Action.GET, first);
            answer.onCancel(keys().write(
                            changes,
                            isRevert,
                            by,
                            wait,
                            answer.then(stored -> answer.succeeded(new Written(stored, existed)))));
        };
        boolean needsCluster = RequestHandler.needsMembers(wait)
                || changes.stream()
                        .anyMatch(each ->
                                each.expected().isPresent() || !each.ttl().isZero());
        answer.runOnLoop(() -> {
            if (needsCluster && !keys().isReadable(Map.of())) {
                Future<?> timer = failWithoutCluster(wait.isLocal() ? MAX_CLUSTER_WAIT : wait.within(), answer);
                await(Map.of(), maxWait, NO_KEYS, answer, () -> {
                    timer.cancel(false);
                    whenWritable(answer, () -> validation.accept(write));
                });
            } else {
                whenWritable(answer, () -> validation.accept(write));
            }
        });
    }

    /// Otherwise, a client that reads, changes and writes a staged value would publish it on all members.
    private void refuseStagedConditions(List<KeyChange> changes) {
        for (KeyChange change : changes) {
            if (change.expected().isPresent()) {
                refuseStaged(change.key(), change.expected().get());
            }
        }
    }

    private void refuseStaged(String key, String expected) {
        KeyValue shown = keys().watchers().shown().staged().find(key);
        if (shown != null && isStagedState(expected, shown)) {
            throw NodeException.staged(key, shown.attributes().rollout());
        }
        parts.rollouts().monitor().withStagedId(expected).ifPresent(rollout -> {
            throw rollout.phase().hasEnded()
                    ? NodeException.conditionFailed(
                            "the id " + expected + " was staged by the rollout " + rollout.id()
                                    + ", which has ended: read the key '" + key + "' again",
                            find(key, shown())
                                    .map(found -> found.id().toString())
                                    .orElse(null))
                    : NodeException.staged(key, rollout.id());
        });
    }

    private boolean isStagedState(String expected, KeyValue staged) {
        return expected.isEmpty()
                ? staged.isDeleted() && keys().map().get(staged.key()) != null
                : expected.equals(staged.id().toString());
    }

    void whenWritable(Answer<?> answer, Runnable write) {
        if (keys().acceptsWrites()) {
            write.run();
        } else {
            Future<?> timer = failWithoutCluster(MAX_CLUSTER_WAIT, answer);
            await(keys()::whenWritable, maxWait, NO_KEYS, answer, () -> {
                timer.cancel(false); // "not ready" promises that nothing was stored
                write.run();
            });
        }
    }
}
