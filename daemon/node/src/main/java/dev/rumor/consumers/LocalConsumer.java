package dev.rumor.consumers;

import dev.rumor.api.ConsumerStream;
import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerAck;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.NodeLoop;
import dev.rumor.host.records.LogReader;
import dev.rumor.host.records.RecordFilter;
import dev.rumor.host.records.Subscriptions;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.SavedConsumer;
import dev.rumor.wire.entries.SavedProgress;
import dev.rumor.wire.questions.ConsumerCodec.Result;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// One consumer of this node.
final class LocalConsumer {

    static final Duration STUCK_AFTER = Duration.ofMinutes(1);
    static final Duration REPLY_TIME = Duration.ofMinutes(10);
    static final int MAX_REPLIES = 256;

    /// The position also passes other topics and writes of keys. Losing these steps repeats nothing, so they can wait.
    private static final int TICKS_PER_SAVE = 5;

    /// After the start of the node, a program gets up to this time to connect before its consumer expires.
    private static final long START_GRACE_MILLIS = 60_000;

    /// @param clock milliseconds since 1970
    record Context(NodeLoop node, Subscriptions subscriptions, ConsumerFiles files, LongSupplier clock) {}

    private record Reply(Origin origin, long first, long last, String text, long millis) {}

    private final Context context;
    private final String name;
    private final ConsumerProgress progress;
    private final ConsumerSaver saver;
    private final long ignoresBeforeMillis;
    private final long loadedMillis;
    private final Deque<Reply> replies = new ArrayDeque<>();
    private ConsumerEntry entry;
    private Optional<ConsumerStatus.LastFailure> lastFailure;
    private @Nullable ConsumerFeed feed;
    private @Nullable Backlog backlog;

    /// The number of the newest connection since the start of the node.
    private long connection;

    /// 0 while it is connected.
    private long stoppedMillis;

    /// When it has last acknowledged a record, or had none to acknowledge. A program in a crash loop makes no progress.
    private long progressMillis;

    private boolean isFailing;
    private long savedVersion;
    private long ticks;

    LocalConsumer(Context context, SavedConsumer saved) {
        this.context = context;
        this.name = saved.name();
        this.entry = saved.entry();
        this.progress = new ConsumerProgress(saved.progress());
        this.saver = new ConsumerSaver(context.node(), context.files(), this::snapshot, saved);
        this.lastFailure = saved.lastFailure();
        this.loadedMillis = now();
        this.progressMillis = now();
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

    ConsumerSaver saver() {
        return saver;
    }

    SavedConsumer snapshot() {
        savedVersion = progress.version();
        return new SavedConsumer(name, entry, progress.save(), lastFailure, stoppedMillis, ignoresBeforeMillis);
    }

    // --- connections

    /// @param changed its entry, which can have other topics or another expiry
    ConsumerStream connect(ConsumerEntry changed, ConsumerClient client) {
        disconnect(replaced());
        if (!changed.topics().equals(entry.topics())) {
            closeBacklog();
            progress.topicsChanged();
        }
        entry = changed;
        connection = client.connection();
        stoppedMillis = 0;
        isFailing = false;
        progress.restart();
        feed = new ConsumerFeed(context.node(), openReader(), progress, client, this::disconnected);
        saver.saveSoon();
        return feed;
    }

    private NodeException replaced() {
        return new NodeException(
                ErrorCode.CONDITION_FAILED, "a newer connection has taken over the consumer '" + name + "'");
    }

    private LogReader openReader() {
        return context.subscriptions()
                .follow(progress.start(), new RecordFilter(entry.topics()::matches, this::isIgnored));
    }

    private boolean isIgnored(Run run) {
        boolean isOld = RecordFilter.isBefore(run, ignoresBeforeMillis);
        if (isOld) {
            progress.ignored(run.origin(), run.end().number());
        }
        return isOld;
    }

    private void disconnect(NodeException reason) {
        if (feed != null) {
            feed.end(reason);
        }
    }

    private void disconnected() {
        feed = null;
        stoppedMillis = now();
        saver.saveSoon();
        countBacklog();
    }

    void countBacklog() {
        if (backlog == null || backlog.isOutdated()) {
            closeBacklog();
            backlog = new Backlog(openReader(), progress, () -> feed == null);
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
    void tick() {
        if (feed != null && feed.tick()) {
            closeBacklog();
        } else {
            countBacklog();
        }
        progressMillis = lag() == 0 ? now() : progressMillis;
        replies.removeIf(each -> now() - each.millis >= REPLY_TIME.toMillis());
        if (ticks++ % TICKS_PER_SAVE == 0 && savedVersion != progress.version()) {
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
        try {
            batch.forEach(this::apply);
        } finally {
            saver.saveSoon();
            if (backlog != null && backlog.isOutdated()) {
                countBacklog();
            }
            if (feed != null) {
                feed.proceed();
            }
        }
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
        isFailing = kind == Outcome.Kind.FAILED || kind == Outcome.Kind.RETRYING;
        if (isFailing) {
            noteFailure(ack, text);
        }
        long gaps = progress.gapCount();
        if (kind != Outcome.Kind.RETRYING) {
            progressMillis = now();
            progress.acknowledge(
                    origin,
                    last,
                    kind == Outcome.Kind.HANDLED ? State.HANDLED : isFailing ? State.FAILED : State.SKIPPED,
                    text);
        }
        if (progress.gapCount() > gaps && !isFailing) {
            noteFailure(ack, "records were lost in a gap");
        }
        if (kind == Outcome.Kind.HANDLED && !text.isEmpty()) {
            replies.add(new Reply(origin, first, last, text, now()));
            if (replies.size() > MAX_REPLIES) {
                replies.remove();
            }
        }
    }

    private void noteFailure(ConsumerAck ack, String reason) {
        RecordId id = new RecordId(ack.records().first().origin(), ack.records().last());
        lastFailure = Optional.of(new ConsumerStatus.LastFailure(id, reason, Instant.ofEpochMilli(now())));
    }

    private static Origin origin(RecordRange records) {
        try {
            if (records.last() < records.first().number()) {
                throw new IllegalArgumentException("the last record of an acknowledgement precedes its first one");
            }
            return ApiMapper.origin(records.first());
        } catch (IllegalArgumentException invalid) {
            throw new NodeException(ErrorCode.INVALID, String.valueOf(invalid.getMessage()));
        }
    }

    // --- changes of the logs

    void moved(Origin from, long after, Origin to) {
        progress.moved(from, after, to);
        replies.clear();
        readAgain();
    }

    void logForgotten(Origin origin, long last) {
        if (progress.logForgotten(origin, last)) {
            progress.restart();
            readAgain();
        }
    }

    private void readAgain() {
        closeBacklog();
        disconnect(new NodeException(ErrorCode.NOT_READY, "the record log of a member has changed; connect again"));
        saver.save();
    }

    // --- states

    private long lag() {
        return Math.max(progress.pendingCount(), backlog == null ? 0 : backlog.count());
    }

    ConsumerStatus status(String host) {
        boolean isStuck = lag() > 0 && now() - progressMillis >= STUCK_AFTER.toMillis();
        ConsumerStatus.State state = feed == null
                ? ConsumerStatus.State.STOPPED
                : isFailing
                        ? ConsumerStatus.State.FAILING
                        : isStuck ? ConsumerStatus.State.STUCK : ConsumerStatus.State.RUNNING;
        String description = switch (state) {
            case STOPPED -> "stopped for " + since(stoppedMillis);
            case FAILING -> withReason("failing", lastFailure.orElseThrow().reason());
            case STUCK -> "stuck for " + since(progressMillis);
            case RUNNING, UNKNOWN -> state.label();
        };
        return new ConsumerStatus(
                host,
                name,
                entry.client(),
                entry.topics().patterns(),
                state,
                description,
                OptionalLong.of(lag()),
                lastFailure,
                entry.expiry());
    }

    private String since(long millis) {
        return Quantity.format(Duration.ofSeconds(Math.max(1, (now() - millis) / 1_000)));
    }

    private static String withReason(String state, String reason) {
        return reason.isEmpty() ? state : state + ": " + reason;
    }

    Result result(Subject record) {
        if (progress.beganAfter(record.origin(), record.number())) {
            return new Result(entry.id(), State.UNKNOWN, "unknown: it began after the record", "", true);
        }
        return progress.result(record.origin(), record.number())
                .map(known -> new Result(
                        entry.id(),
                        known.state(),
                        describe(known),
                        known.state() == State.HANDLED ? reply(record) : "",
                        false))
                .orElseGet(this::unacknowledged);
    }

    private static String describe(SavedProgress.Unhandled result) {
        return switch (result.state()) {
            case LOST -> "lost: the record was deleted before the consumer got it";
            case UNKNOWN -> "unknown: its topics have changed, or the result is too old";
            default -> withReason(result.state().label(), result.reason());
        };
    }

    private String reply(Subject record) {
        return replies.stream()
                .filter(each -> record.withReplies()
                        && each.first <= record.number()
                        && record.number() <= each.last
                        && each.origin.equals(record.origin()))
                .map(Reply::text)
                .findFirst()
                .orElse("");
    }

    private Result unacknowledged() {
        ConsumerStatus status = status("");
        State state = switch (status.state()) {
            case STOPPED -> State.STOPPED;
            case FAILING -> State.FAILING;
            case RUNNING, STUCK, UNKNOWN -> State.WAITING;
        };
        boolean isRunning = status.state() == ConsumerStatus.State.RUNNING;
        return new Result(entry.id(), state, isRunning ? state.label() : status.description(), "", false);
    }
}
