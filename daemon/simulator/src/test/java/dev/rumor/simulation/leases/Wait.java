package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.MILLI;
import static dev.rumor.simulation.leases.LeaseCluster.SECOND;

import dev.rumor.protocol.leases.EntryQuorum;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.state.entry.StateRecordId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A model of `HandlingWait` with the real [EntryQuorum]: it writes a record, and waits until the processes have it.
final class Wait {

    private static final long HOLD_NANOS = SECOND;

    record Request(int number, StateRecordId record, Set<String> hosts) {}

    /// @param handled the ids of the entries whose processes have the record
    record Answer(long entriesHash, List<Long> handled) {}

    /// Holds each answer until the processes have the record, but at most for a second.
    static final class Answers {
        private record Open(Request request, Consumer<Object> reply, long deadline) {}

        private final Daemon daemon;
        private final List<Open> open = new ArrayList<>();

        Answers(Daemon daemon) {
            this.daemon = daemon;
            daemon.questions.serve(Question.Topic.HANDLING, Request.class, (request, reply) -> {
                if (request.hosts.contains(daemon.host.name())) {
                    open.add(new Open(request, reply, daemon.nanos() + HOLD_NANOS));
                    reviewSoon();
                    daemon.loop.after(HOLD_NANOS, this::review);
                }
            });
        }

        void reviewSoon() {
            if (!open.isEmpty()) {
                daemon.loop.post(this::review);
            }
        }

        private void review() {
            for (Open each : List.copyOf(open)) {
                boolean isOver = daemon.nanos() >= each.deadline;
                if (answer(each, isOver) || isOver) {
                    open.remove(each);
                }
            }
        }

        private boolean answer(Open each, boolean isOver) {
            StateRecordId record = each.request.record;
            if (!daemon.isReady() || !daemon.has(record.origin(), record.number())) {
                return false;
            }
            daemon.publish();
            List<Long> handled = new ArrayList<>();
            for (Kind kind : Kind.values()) {
                Registry.Known own = daemon.registry.get(Registry.key(daemon.host.name(), kind));
                if (own != null && daemon.sessions.haveHandled(kind, each.request.number)) {
                    handled.add(own.value().id());
                } else if (own != null && !isOver) {
                    return false;
                }
            }
            each.reply.accept(new Answer(daemon.registry.hash(), handled));
            return true;
        }
    }

    final int number;
    final Daemon sender;

    /// A purge concerns only the caches.
    final boolean isPurge;

    private final long deadline;
    private final EntryQuorum quorum;

    /// The newest version of the entries without a result, by their ids.
    private final Map<Long, Registry.Known> open = new LinkedHashMap<>();

    private final Set<Long> added = new TreeSet<>();
    private @Nullable StateRecordId record;
    private long askNanos;
    private long pauseNanos = 100 * MILLI;
    private boolean knowsAll;
    private boolean isReviewDue;
    private boolean hasEnded;
    private boolean hasSucceeded;

    Wait(int number, Daemon sender, boolean isPurge, long nanos) {
        this.number = number;
        this.sender = sender;
        this.isPurge = isPurge;
        this.deadline = sender.nanos() + nanos;
        this.quorum = new EntryQuorum(sender.host.name(), sender.leases.electorate());
        if (sender.isReady() && sender.host.write(List.of(Registry.record(number))) >= 0) {
            awaitRecord(2 * MILLI);
        }
    }

    private void awaitRecord(long nanos) {
        record = Registry.findRecord(sender.host.replica().map(), number);
        if (record != null) {
            proceed();
        } else if (sender.nanos() < deadline) {
            sender.loop.after(nanos, () -> awaitRecord(2 * nanos));
        }
    }

    private void proceed() {
        isReviewDue = false;
        if (hasEnded || record == null) {
            return;
        }
        sender.leases.update();
        Set<String> present = sender.host.status().members().stream()
                .filter(MemberQueries::canAnswer)
                .map(each -> each.member().name())
                .collect(Collectors.toSet());
        boolean isTimeOver = sender.nanos() >= deadline;
        if (!knowsAll && sender.isReady()) {
            addEntries();
            knowsAll = quorum.isReached(present::contains, isTimeOver);
        }
        // Until the quorum is reached, an ended entry can return with a new term.
        open.values().removeIf(each -> knowsAll && !isAwaited(each));
        hasSucceeded = knowsAll && open.isEmpty() && sender.isReady();
        hasEnded = hasSucceeded || isTimeOver;
        if (hasSucceeded) {
            sender.cluster.checker.succeeded(this, record);
        } else if (!hasEnded && sender.nanos() >= askNanos) {
            ask(record, present);
        }
    }

    private void addEntries() {
        quorum.add(sender.registry.hash());
        for (Registry.Known each : sender.registry.all()) {
            if ((each.kind() == Kind.CACHE || !isPurge)
                    && added.add(each.value().id())) {
                open.put(each.value().id(), each);
            }
        }
    }

    private boolean isAwaited(Registry.Known first) {
        Registry.Known entry = sender.registry.get(first.key());
        if (entry == null || entry.value().id() != first.value().id()) {
            return false;
        }
        boolean isCache = entry.kind() == Kind.CACHE;
        boolean mayRun = sender.loop.members().named(entry.writer().name()).isPresent();
        return entry.value().isLeased() ? sender.leases.isAwaited(entry.hash(), isCache, mayRun) : mayRun && !isCache;
    }

    private void ask(StateRecordId id, Set<String> present) {
        Set<String> hosts = new TreeSet<>();
        open.values().forEach(each -> hosts.add(each.writer().name()));
        if (!knowsAll) {
            quorum.missing(present::contains).forEach(hosts::add);
        }
        hosts.retainAll(present);
        askNanos = Math.min(deadline, sender.nanos() + pauseNanos);
        pauseNanos = Math.min(3 * pauseNanos, 2 * SECOND);
        sender.loop.after(askNanos - sender.nanos(), this::proceed);
        if (!hosts.isEmpty()) {
            Request request = new Request(number, id, hosts);
            sender.questions.ask(Question.Topic.HANDLING, request, hosts::contains, Answer.class, (member, answer) -> {
                quorum.answered(member.name(), answer.entriesHash);
                answer.handled.forEach(open::remove);
                if (!isReviewDue) {
                    isReviewDue = true;
                    sender.loop.after(MILLI / 10, this::proceed);
                }
            });
        }
    }

    boolean hasSucceeded() {
        return hasSucceeded;
    }

    @Override
    public String toString() {
        return (isPurge ? "purge " : "wait ") + number + " of " + sender.host + " (answers: " + quorum.describe()
                + (knowsAll ? "" : ", too few") + "; open: "
                + open.values().stream().map(Registry.Known::writer).toList() + ")";
    }
}
