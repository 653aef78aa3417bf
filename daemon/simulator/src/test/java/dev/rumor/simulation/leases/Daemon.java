package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.MILLI;
import static dev.rumor.simulation.leases.LeaseCluster.SECOND;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.leases.Ballot;
import dev.rumor.protocol.leases.LeaseHost;
import dev.rumor.protocol.leases.LeasedEntry;
import dev.rumor.protocol.leases.Leases;
import dev.rumor.protocol.leases.Roll;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.Question;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.StateEvent;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// A model of the code that connects the real [Leases] with the node, the keys and the processes of one daemon.
final class Daemon implements LeaseHost {

    /// The files that the model adds to a data directory.
    static final class Files {
        final List<Sessions.Saved> processes = new ArrayList<>();
        final Map<Kind, Long> ids = new EnumMap<>(Kind.class);
        long confirmedUntil = Long.MAX_VALUE;
        boolean wasReady;
    }

    private record Write(@Nullable Origin origin, Registry.@Nullable Value value, long nanos) {}

    final LeaseCluster cluster;
    final SimulatedHost host;
    final EventLoop loop;
    final Questions questions;
    final Registry registry = new Registry();
    final Sessions sessions;
    final Leases leases;

    /// For the checker: the first grant at which each host was a member.
    final Map<String, Long> knownSince = new HashMap<>();

    private final Files files;
    private final Map<Kind, Write> written = new EnumMap<>(Kind.class);
    private final Wait.Answers answers;
    private boolean isReady;
    private boolean isStopping;
    private boolean isRetryDue;

    Daemon(LeaseCluster cluster, SimulatedHost host, Files files) {
        this.cluster = cluster;
        this.host = host;
        this.files = files;
        loop = new EventLoop(cluster, host);
        questions = new Questions(cluster, loop);
        sessions = new Sessions(this, files.processes);
        leases = new Leases(this, host.settings().timing(), host.disk().entries(), files.confirmedUntil);
        answers = new Wait.Answers(this);
        questions.serve(
                Question.Topic.LEASES,
                Ballot.Request.class,
                (request, reply) -> loop.post(() -> leases.vote(request).ifPresent(reply)));
        loop.post(this::tick);
    }

    private void tick() {
        loop.after(SECOND, this::tick);
        sessions.review();
        publish();
    }

    // --- events

    void handled(Event event) {
        leases.update();
        if (event instanceof Event.Received(long link, Message message)) {
            questions.received(link, message);
        }
    }

    void keysChanged(List<StateEvent> events) {
        registry.update(host.replica().map(), events);
        sessions.deliver();
        progressed();
    }

    void readinessChanged(boolean isNowReady) {
        registry.load(host.replica().map());
        isReady = isNowReady;
        if (isReady) {
            files.wasReady = true;
            loop.post(() -> host.handle(new Event.Synchronised()));
        }
        sessions.deliver();
        loop.post(this::publish);
    }

    /// An answer to a wait can have changed.
    void progressed() {
        answers.reviewSoon();
    }

    /// Ends the grants, and gives the caches this time for their word. Then it runs the task.
    void stop(long nanos, Runnable task) {
        isStopping = true;
        sessions.askCachesForWord();
        loop.after(nanos, () -> {
            publish();
            loop.after(10 * MILLI, task);
        });
    }

    /// The node could not leave.
    void remain() {
        isStopping = false;
    }

    void ended() {
        loop.end();
        sessions.closeAll();
    }

    // --- the own entries

    void publish() {
        leases.update();
        Roll roll = roll();
        if (!isReady || roll == null) {
            return;
        }
        for (Kind kind : Kind.values()) {
            Registry.Known own = registry.get(Registry.key(host.name(), kind));
            if (own != null && !Objects.equals(files.ids.get(kind), own.value().id())) {
                files.ids.put(kind, own.value().id());
                sessions.adopt(kind);
            }
            Registry.Value wanted = wanted(kind, own == null);
            boolean isCurrent = own == null
                    ? wanted == null
                    : own.value().equals(wanted) && own.writer().equals(roll.self());
            if (!isCurrent) {
                write(kind, new Write(roll.self(), wanted, nanos()));
            }
        }
    }

    private Registry.@Nullable Value wanted(Kind kind, boolean isAbsent) {
        if (!sessions.has(kind)) {
            if (isAbsent && !isWriting(kind)) {
                files.ids.remove(kind);
            }
            return null;
        }
        long id = files.ids.computeIfAbsent(kind, _ -> randomId());
        return isStopping && !sessions.holdsLease(kind)
                ? new Registry.Value(id, 0, 0)
                : new Registry.Value(id, leases.term(), leases.silenceMillis());
    }

    private boolean isWriting(Kind kind) {
        Write last = written.get(kind);
        return last != null && nanos() - last.nanos < SECOND;
    }

    private void write(Kind kind, Write next) {
        Write last = written.get(kind);
        if (last != null && isWriting(kind) && last.equals(new Write(next.origin, next.value, last.nanos))) {
            return;
        }
        byte[] value = next.value == null ? null : next.value.encode();
        if (host.write(List.of(Draft.put(Registry.key(host.name(), kind), value))) >= 0) {
            written.put(kind, next);
        } else if (!isRetryDue) {
            isRetryDue = true;
            loop.after(100 * MILLI, () -> {
                isRetryDue = false;
                publish();
            });
        }
    }

    /// The hash of the own entry if its processes may get a lease now; otherwise 0.
    long grantedHash(Kind kind) {
        Registry.Known own = registry.get(Registry.key(host.name(), kind));
        Write last = written.get(kind);
        // The map can still have an entry that the daemon has withdrawn.
        boolean isWanted = own != null && (last == null || own.value().equals(last.value));
        return own != null && isWanted && !isStopping && leases.grants(own.hash()) ? own.hash() : 0;
    }

    boolean isRunning() {
        return cluster.daemon(host) == this;
    }

    boolean isStopping() {
        return isStopping;
    }

    // --- the inputs and outputs of the leases

    @Override
    public @Nullable Roll roll() {
        return host.node().roll();
    }

    @Override
    public boolean isReady() {
        return isReady;
    }

    @Override
    public List<LeasedEntry> entries() {
        return registry.leased();
    }

    @Override
    public List<Status.LogStatus> logs() {
        return host.status().logs();
    }

    @Override
    public boolean has(Origin origin, long number) {
        return host.replica().map().applied(origin) >= number;
    }

    @Override
    public void ask(Ballot.Request request, BiConsumer<Origin, Ballot.Vote> receiver) {
        cluster.trace(() -> host + " asks " + request);
        loop.post(() -> questions.ask(Question.Topic.LEASES, request, _ -> true, Ballot.Vote.class, receiver));
    }

    @Override
    public void termChanged() {
        loop.post(this::publish);
    }

    @Override
    public void grantsChanged() {
        cluster.trace(
                () -> host + (leases.isInTerm() ? " is in the term " + (leases.term() & 0xfff) : " is in no term"));
    }

    @Override
    public void setVoter(String value) {
        cluster.trace(() -> host + " has the vote '" + value + "'");
        loop.post(() -> host.handle(new Event.DetailChanged(Details.VOTER, value)));
    }

    @Override
    public void saveConfirmedUntil(long millis) {
        files.confirmedUntil = millis;
    }

    @Override
    public long nanos() {
        return cluster.now();
    }

    @Override
    public long wallMillis() {
        return host.wallMillis();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        loop.after(delayNanos, task);
    }

    @Override
    public long randomId() {
        return loop.randomId();
    }
}
