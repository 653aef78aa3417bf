package dev.rumor.broadcasts.consumers;

import dev.rumor.api.ConsumerStream;
import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.NodeLoop;
import dev.rumor.host.records.LogReader;
import dev.rumor.host.records.RecordFilter;
import dev.rumor.host.records.Subscriptions;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.SavedAttempt;
import dev.rumor.wire.entries.SavedConsumer;
import dev.rumor.wire.entries.SavedProgress.Unhandled;
import dev.rumor.wire.questions.ConsumerCodec.Result;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A durable consumer of this node, or one process of a temporary one.
final class LocalConsumer implements ConsumerFeed.Listener {

    static final Duration STUCK_AFTER = Duration.ofMinutes(1);

    /// The position also passes other topics and writes of keys. Losing these steps repeats nothing, so they can wait.
    private static final int TICKS_PER_SAVE = 5;

    /// Hundreds of processes must not compete with the log for the disk. A crash of the node only causes repeats.
    private static final int TEMPORARY_TICKS_PER_SAVE = 30;

    /// After the start of the node, a program gets up to this time to connect before its consumer expires.
    private static final long START_GRACE_MILLIS = 60_000;

    /// @param clock milliseconds since 1970
    /// @param nanos a monotonic clock
    record Context(
            String self,
            NodeLoop node,
            Subscriptions subscriptions,
            ConsumerFiles files,
            ConsumerNotes notes,
            LongSupplier clock,
            LongSupplier nanos) {

        /// The origin of the gaps whose records this node cannot name.
        Origin unknownOrigin() {
            return new Origin(self, 0);
        }
    }

    final Replies replies;

    /// The id of the sidecar whose position this one has continued, or 0.
    long predecessor;

    /// Those of its newest connection since the start of the node.
    TrustedOrigins origins = TrustedOrigins.ANY;

    Runnable onDisconnect = () -> {};

    private final Context context;
    private final String name;
    private final ConsumerProgress progress;
    private final ConsumerAttempts attempts;
    private final ConsumerSaver<SavedConsumer> saver;
    private final WaitingTime waiting = new WaitingTime();

    /// The last record of each [closed log][#logClosed] for which the consumer still needs a gap.
    private final Map<Origin, Long> closedLogs = new HashMap<>();

    private final List<Unhandled> abandoned = new ArrayList<>();

    private final long ignoresBeforeMillis;
    private final long loadedMillis;

    private ConsumerEntry entry;
    private ProcessState process;
    private boolean isInProcess;
    private Optional<ConsumerStatus.LastFailure> lastFailure;
    private @Nullable ConsumerFeed feed;
    private @Nullable Backlog backlog;

    /// The number of the newest connection since the start of the node.
    private long connection;

    /// 0 while it is connected.
    private long stoppedMillis;

    /// When it has last acknowledged a record.
    private long progressMillis;

    /// Whether its last attempt has failed. A skipped record is no attempt.
    private boolean isFailing;

    /// The record that it repeats.
    private @Nullable RecordId retried;

    private long savedVersion;
    private long ticks;

    LocalConsumer(Context context, SavedConsumer saved) {
        this.context = context;
        this.replies = new Replies(context.clock());
        this.name = saved.name();
        this.entry = saved.entry();
        this.progress = new ConsumerProgress(saved.progress());
        this.attempts = new ConsumerAttempts(saved.attempts());
        this.saver = new ConsumerSaver<>(context.node(), context.files()::save, this::snapshot, saved);
        this.process = new ProcessState(saved.process(), entry.lifespan().isTemporary(), context.nanos());
        this.lastFailure = saved.lastFailure();
        this.loadedMillis = now();
        this.ignoresBeforeMillis = saved.ignoresBeforeMillis();
        // The time in which the daemon was down must not expire a consumer that was connected until then.
        this.stoppedMillis = saved.stoppedMillis() == 0 ? now() : saved.stoppedMillis();
        this.savedVersion = saved.stoppedMillis() == 0 ? -1 : 0;
    }

    private long now() {
        return context.clock().getAsLong();
    }

    String name() {
        return name;
    }

    ConsumerEntry entry() {
        return entry;
    }

    ProcessState process() {
        return process;
    }

    boolean isInProcess() {
        return isInProcess;
    }

    ConsumerSaver<SavedConsumer> saver() {
        return saver;
    }

    SavedConsumer snapshot() {
        savedVersion = progress.version();
        return new SavedConsumer(
                name,
                entry,
                progress.save(),
                lastFailure,
                stoppedMillis,
                ignoresBeforeMillis,
                process.save(),
                attempts.save());
    }

    // --- connections

    /// Gives it other topics, another expiry or another client. It gets a gap instead of the waiting records of topics
    /// that it loses.
    ///
    /// @return the number of those records
    CompletableFuture<Long> change(ConsumerEntry changed) {
        disconnect(replaced());
        TopicPatterns before = entry.topics();
        Predicate<String> isDropped =
                topic -> before.matches(topic) && !changed.topics().matches(topic);
        if (changed.topics().patterns().containsAll(before.patterns())) {
            setEntry(changed);
            return CompletableFuture.completedFuture(0L);
        }
        Backlog dropped = new Backlog(openReader(isDropped), progress, () -> false);
        dropped.read(context.node());
        return dropped.counted().thenApply(_ -> {
            dropped.close();
            noteDropped(dropped.last(), dropped.count(), "its topics have changed");
            if (dropped.count() > 0) {
                // The gap has the same id as one for which a command may have begun.
                attempts.drop(context.unknownOrigin());
                progress.lose(context.unknownOrigin(), progress.position(context.unknownOrigin()) + 1);
            }
            setEntry(changed);
            return dropped.count();
        });
    }

    private void setEntry(ConsumerEntry changed) {
        if (!changed.topics().equals(entry.topics())) {
            closeBacklog();
            progress.topicsChanged();
        }
        entry = changed;
    }

    /// Call this before the node removes the consumer on its own.
    void noteDropped(String cause) {
        abandon(State.LOST, cause);
        noteDropped(progress.anyPending().or(() -> Optional.ofNullable(backlog).flatMap(Backlog::last)), lag(), cause);
    }

    /// Call this before a removal: the waiting records get this result.
    void abandon(State state, String reason) {
        abandoned.addAll(failedAttempt());
        context.subscriptions().logs().newest().forEach((origin, last) -> {
            if (lag() > 0 && last > progress.position(origin)) {
                abandoned.add(new Unhandled(origin, progress.position(origin) + 1, last, state, reason));
            }
        });
    }

    /// The results of unacknowledged records, if it ends now and no other process continues it.
    List<Unhandled> abandoned() {
        return abandoned.isEmpty() ? failedAttempt() : abandoned;
    }

    private List<Unhandled> failedAttempt() {
        return lastFailure.stream()
                .map(each -> new Unhandled(
                        ApiMapper.requireOrigin(each.id()),
                        each.id().number(),
                        each.id().number(),
                        State.FAILED,
                        each.reason()))
                .filter(each -> each.last() > progress.position(each.origin()))
                .toList();
    }

    private void noteDropped(Optional<RecordId> last, long count, String cause) {
        last.filter(_ -> count > 0)
                .ifPresent(id -> context.notes()
                        .failed(
                                name,
                                entry.client(),
                                State.LOST,
                                count,
                                noteFailure(id, "records were dropped: " + cause)));
    }

    /// @param isNew whether this request has created the consumer
    ConsumerStream connect(ConsumerClient client, boolean isNew) {
        disconnect(replaced());
        connection = client.connection().number();
        isInProcess = client.isInProcess();
        origins = client.connection().origins();
        if (process.id() != client.process().id() || process.isEnding() && !process.holdsLease()) {
            process = new ProcessState(client.process(), context.nanos());
        }
        process.withdrawEnd();
        process.connected(client.process(), client.address());
        stoppedMillis = 0;
        isFailing = attempts.haveFailed() && lastFailure.isPresent();
        progress.restart();
        feed = new ConsumerFeed(context.node(), openReader(entry.topics()::matches), progress, client, isNew, this);
        saver.saveSoon();
        return feed;
    }

    /// The consumer is new, and its process has not connected yet.
    void starting(ClientProcess first) {
        process = new ProcessState(first, context.nanos());
    }

    /// See [LeaseHolder#catchUp].
    CompletableFuture<Void> catchUp() {
        return feed == null ? CompletableFuture.failedFuture(NodeException.stopped()) : feed.catchUp();
    }

    NodeException replaced() {
        return new NodeException(
                ErrorCode.CONDITION_FAILED, "a newer connection has taken over the consumer '" + name + "'");
    }

    private LogReader openReader(Predicate<String> topics) {
        return context.subscriptions().follow(progress.start(), new RecordFilter(topics, this::isIgnored));
    }

    private boolean isIgnored(Run run) {
        boolean isOld = RecordFilter.isBefore(run, ignoresBeforeMillis);
        if (isOld) {
            progress.ignored(run.origin(), run.end().number());
        }
        return isOld;
    }

    void disconnect(NodeException reason) {
        if (feed != null) {
            feed.end(reason, false);
        }
    }

    @Override
    public void heard() {
        process.heard();
    }

    @Override
    public void disconnected(boolean isByProgram) {
        feed = null;
        process.disconnected(isByProgram);
        stoppedMillis = now();
        saver.saveSoon();
        countBacklog();
        onDisconnect.run();
    }

    void countBacklog() {
        if (backlog == null || backlog.isOutdated()) {
            closeBacklog();
            backlog = new Backlog(openReader(entry.topics()::matches), progress, () -> feed == null);
            backlog.read(context.node());
        }
    }

    private void closeBacklog() {
        if (backlog != null) {
            backlog.close();
            backlog = null;
        }
    }

    /// Call this each second.
    ///
    /// @param isReady whether the node is, so that the time counts for the process
    void tick(boolean isReady) {
        if (isReady && !(isInProcess && feed != null)) {
            process.tick();
        }
        List<SavedAttempt> silent = isReady ? attempts.tick(now()) : List.of();
        attempts.dropPassed(progress);
        for (SavedAttempt each : silent) {
            if (attempts.contains(each.origin(), each.first())) {
                isFailing = true;
                noteFailure(ApiMapper.id(each.origin(), each.last()), each.reason());
                saver.saveSoon();
            }
        }
        closedLogs.entrySet().removeIf(each -> addGap(each.getKey(), each.getValue()));
        if (feed != null && feed.tick()) {
            closeBacklog();
        } else {
            countBacklog();
        }
        waiting.update(now(), progress.acknowledgedCount(), lag());

        if (ticks++ % (entry.lifespan().isTemporary() ? TEMPORARY_TICKS_PER_SAVE : TICKS_PER_SAVE) == 0
                && savedVersion != progress.version()) {
            saver.saveSoon();
        }
    }

    boolean hasExpired() {
        return feed == null
                && entry.expiry()
                        .filter(time -> now() - stoppedMillis >= time.toMillis()
                                && now() - loadedMillis >= Math.min(time.toMillis(), START_GRACE_MILLIS))
                        .isPresent();
    }

    /// @param wasRunning whether the next start should treat it as connected until then
    SavedConsumer close(NodeException reason, boolean wasRunning) {
        saver.close();
        disconnect(reason);
        closeBacklog();
        stoppedMillis = wasRunning ? 0 : stoppedMillis;
        return snapshot();
    }

    /// Whether it is connected, or was at this time or later.
    boolean wasRunningAt(long millis) {
        return feed != null || stoppedMillis >= millis;
    }

    // --- acknowledgements

    void acknowledge(long sender, List<ConsumerAck> batch) {
        if (sender != 0 && sender != connection) {
            throw replaced();
        }
        process.heard();
        try {
            batch.forEach(this::apply);
        } finally {
            attempts.dropPassed(progress);
            waiting.update(now(), progress.acknowledgedCount(), lag());
            if (!entry.lifespan().isTemporary()) {
                saver.saveSoon();
            }
            if (backlog != null && backlog.isOutdated()) {
                countBacklog();
            }
            if (feed != null) {
                feed.proceed();
            }
        }
    }

    /// Returns a refusal, unless it has stored the attempt.
    ///
    /// @param sender 0 unless the attempt begins
    Optional<Attempt.Answer> attempt(long sender, Attempt attempt) {
        Origin origin = origin(attempt.records());
        if (sender == 0) {
            Optional<SavedAttempt> known = attempts.update(origin, attempt, now());
            known.ifPresent(each ->
                    attempt.outcome().ifPresent(outcome -> finish(each, new ConsumerAck(attempt.records(), outcome))));
            return known.isPresent() ? Optional.empty() : Optional.of(Attempt.Answer.of(Attempt.State.UNKNOWN));
        } else if (sender != connection) {
            throw replaced();
        }
        return progress.isNext(
                        origin,
                        attempt.records().first().number(),
                        attempt.records().last())
                ? attempts.begin(origin, progress.isGapNext(origin), attempt, now())
                : Optional.of(Attempt.Answer.of(Attempt.State.DONE));
    }

    /// The command can outlast the connection that has delivered its record.
    private void finish(SavedAttempt attempt, ConsumerAck result) {
        if (attempt.last() > progress.position(attempt.origin()) && !progress.hasPending(attempt.origin())) {
            disconnect(new NodeException(ErrorCode.NOT_READY, "an earlier command has ended; connect again"));
            progress.delivered(attempt.origin(), attempt.first(), attempt.last(), attempt.isGap());
        }
        acknowledge(0, List.of(result));
    }

    private void apply(ConsumerAck ack) {
        Origin origin = origin(ack.records());
        long first = ack.records().first().number();
        long last = ack.records().last();
        if (!progress.isNext(origin, first, last)) {
            return;
        }
        Outcome.Kind kind = ack.outcome().kind();
        String text = ack.outcome().text();
        RecordId id = ApiMapper.id(origin, last);
        boolean hasFailed = kind == Outcome.Kind.FAILED || kind == Outcome.Kind.RETRYING;
        isFailing = hasFailed || isFailing && kind == Outcome.Kind.SKIPPED;
        if (hasFailed) {
            noteFailure(id, text);
        }
        if (kind == Outcome.Kind.RETRYING) {
            retried = id;
            return;
        }
        long before = progress.acknowledgedCount();
        long gapsBefore = progress.gapCount();
        progressMillis = now();
        progress.acknowledge(
                origin,
                last,
                kind == Outcome.Kind.HANDLED ? State.HANDLED : hasFailed ? State.FAILED : State.SKIPPED,
                text);
        long gaps = progress.gapCount() - gapsBefore;
        noteUnhandled(ack, progress.acknowledgedCount() - before - gaps, gaps);
        if (kind == Outcome.Kind.HANDLED && !text.isEmpty()) {
            replies.add(origin, first, last, text);
        }
    }

    private void noteUnhandled(ConsumerAck ack, long records, long gaps) {
        Outcome.Kind kind = ack.outcome().kind();
        RecordId id = new RecordId(ack.records().first().origin(), ack.records().last());
        // A cache empties itself after a gap, and so loses nothing.
        if (gaps > 0 && !process.isCache()) {
            context.notes()
                    .failed(
                            name,
                            entry.client(),
                            State.LOST,
                            gaps,
                            kind == Outcome.Kind.FAILED
                                    ? lastFailure.orElseThrow()
                                    : noteFailure(id, "records were lost in a gap"));
        }
        // A record that has failed until it was too old has failed.
        long failed = kind == Outcome.Kind.FAILED
                ? records
                : kind == Outcome.Kind.SKIPPED && wasAttempted(ack.records()) ? Math.min(1, records) : 0;
        if (failed > 0) {
            context.notes()
                    .failed(
                            name,
                            entry.client(),
                            State.FAILED,
                            failed,
                            lastFailure.orElseGet(
                                    () -> noteFailure(id, ack.outcome().text())));
        }
        if (kind == Outcome.Kind.SKIPPED) {
            context.notes().skipped(records - failed);
        }
    }

    private boolean wasAttempted(RecordRange records) {
        return records.first().equals(retried)
                || attempts.contains(origin(records), records.first().number());
    }

    private ConsumerStatus.LastFailure noteFailure(RecordId id, String reason) {
        lastFailure = Optional.of(ConsumerResults.failure(id, reason, Instant.ofEpochMilli(now())));
        return lastFailure.orElseThrow();
    }

    private static Origin origin(RecordRange records) {
        if (records.last() < records.first().number()) {
            throw new NodeException(ErrorCode.INVALID, "the last record of an acknowledgement precedes its first one");
        }
        return ApiMapper.requireOrigin(records.first());
    }

    // --- changes of the logs

    void moved(Origin from, long after, Origin to) {
        progress.moved(from, after, to);
        attempts.moved(from, after, to);
        replies.clear();
        readAgain();
    }

    void logForgotten(Origin origin, long last) {
        if (progress.logForgotten(origin, last)) {
            progress.restart();
            readAgain();
        }
    }

    /// See [LogHolder#closed]. A log that was closed before the consumer began does not concern it.
    void logClosed(Removal removal) {
        long position = progress.position(removal.origin());
        if (position < removal.storedUpTo() && (position > 0 || removal.removedMillis() >= entry.beganMillis())) {
            closedLogs.put(removal.origin(), removal.storedUpTo());
        }
    }

    /// Returns false while the consumer still has to pass the records that this node has of the log.
    private boolean addGap(Origin origin, long last) {
        long position = progress.position(origin);
        if (position < context.subscriptions().logs().last(origin)) {
            return false;
        } else if (position < last && progress.missing(origin) < last) {
            progress.lose(origin, last);
            closeBacklog();
            if (feed != null && !feed.lose(origin, last)) {
                readAgain();
            }
        }
        return true;
    }

    private void readAgain() {
        closeBacklog();
        disconnect(new NodeException(ErrorCode.NOT_READY, "the record log of a member has changed; connect again"));
        saver.save();
    }

    // --- states

    long lag() {
        return Math.max(progress.pendingCount(), backlog == null ? 0 : backlog.count());
    }

    ConsumerStatus status() {
        return doubt().map(text -> entry.status(
                        context.self(),
                        name,
                        ConsumerStatus.State.STUCK,
                        "out of contact: " + text,
                        lag(),
                        lastFailure,
                        0,
                        0))
                .orElseGet(this::ownStatus);
    }

    /// A durable consumer needs no signs of life unless it uses leases.
    private Optional<String> doubt() {
        return process.doubt().filter(_ -> entry.lifespan().isTemporary() || process.usesLeases());
    }

    private ConsumerStatus ownStatus() {
        long oldestMillis = waiting.sinceMillis().orElse(now());
        boolean isStuck = lag() > 0 && now() - oldestMillis >= STUCK_AFTER.toMillis();
        ConsumerStatus.State state = feed == null
                ? ConsumerStatus.State.STOPPED
                : isFailing
                        ? ConsumerStatus.State.FAILING
                        : isStuck ? ConsumerStatus.State.STUCK : ConsumerStatus.State.RUNNING;
        String description = switch (state) {
            case STOPPED -> "stopped for " + since(stoppedMillis);
            case FAILING -> withReason("failing", lastFailure.orElseThrow().reason());
            case STUCK ->
                now() - progressMillis < STUCK_AFTER.toMillis()
                        ? "behind by " + since(oldestMillis)
                        : "stuck for " + since(Math.max(oldestMillis, progressMillis));
            case RUNNING, UNKNOWN -> state.label();
        };
        return entry.status(context.self(), name, state, description, lag(), lastFailure, 0, 0);
    }

    private String since(long millis) {
        return Quantity.format(Duration.ofSeconds(Math.max(1, (now() - millis) / 1_000)));
    }

    private static String withReason(String state, String reason) {
        return reason.isEmpty() ? state : state + ": " + reason;
    }

    /// The result of the first record that it has not handled.
    Result result(Subject records) {
        Origin origin = records.origin();
        long last = records.numbers().getLast();
        if (progress.beganAfter(origin, last)) {
            return new Result(entry.id(), State.UNKNOWN, "unknown: it began after the record", "", true);
        }
        for (long number : records.numbers()) {
            Unhandled known = progress.result(origin, number).orElse(null);
            if (known == null) {
                return unacknowledged();
            } else if (known.state() != State.HANDLED) {
                return Result.of(entry.id(), known.state(), describe(known));
            }
        }
        String reply = records.withReplies() ? replies.find(origin, last) : "";
        return new Result(entry.id(), State.HANDLED, State.HANDLED.label(), reply, false);
    }

    static String describe(Unhandled result) {
        return switch (result.state()) {
            case LOST ->
                "lost: "
                        + (result.reason().isEmpty()
                                ? "the record was deleted before the consumer got it"
                                : result.reason());
            case UNKNOWN -> "unknown: its topics have changed, or its daemon has forgotten the result";
            default -> withReason(result.state().label(), result.reason());
        };
    }

    private Result unacknowledged() {
        return doubt().map(text -> Result.silent(entry.id(), "unknown: " + text))
                .orElseGet(this::unfinished);
    }

    private Result unfinished() {
        ConsumerStatus status = ownStatus();
        State state = switch (status.state()) {
            case STOPPED -> State.STOPPED;
            case FAILING -> State.FAILING;
            case RUNNING, STUCK, UNKNOWN -> State.WAITING;
        };
        boolean isRunning = status.state() == ConsumerStatus.State.RUNNING;
        String label = process.label()
                .filter(_ -> entry.lifespan().isTemporary())
                .map(each -> " (" + each + ")")
                .orElse("");
        return Result.of(entry.id(), state, (isRunning ? state.label() : status.description()) + label);
    }
}
