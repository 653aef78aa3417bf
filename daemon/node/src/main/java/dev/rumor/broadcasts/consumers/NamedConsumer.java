package dev.rumor.broadcasts.consumers;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.entries.SavedProcess;
import dev.rumor.wire.questions.ConsumerCodec.Result;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The consumers of this node that have one name, and so one entry: a durable one, or the processes of a temporary one.
final class NamedConsumer {

    /// The worst state comes first.
    private static final List<ConsumerStatus.State> STATES = List.of(
            ConsumerStatus.State.FAILING,
            ConsumerStatus.State.STUCK,
            ConsumerStatus.State.STOPPED,
            ConsumerStatus.State.RUNNING);

    static final String NOT_CONNECTED = "stopped: not connected since the restart of its daemon";

    final String name;

    /// The processes of which the node has only the entry, because it has lost its files or has none.
    private final List<ProcessState> awaited = new ArrayList<>();

    private final List<LocalConsumer> processes = new ArrayList<>();
    private ConsumerEntry entry;

    /// Whether its entry is being deleted.
    boolean isRemoved;

    /// When a process has last taken the durable consumer from another one.
    long displacedMillis;

    NamedConsumer(String name, ConsumerEntry entry) {
        this.name = name;
        this.entry = entry.with(Lifespan.of(entry.lifespan().isTemporary()));
    }

    boolean isTemporary() {
        return entry.lifespan().isTemporary();
    }

    List<LocalConsumer> processes() {
        return Collections.unmodifiableList(processes);
    }

    /// The lists of those processes that do not accept all members.
    Stream<TrustedOrigins> origins() {
        return processes.stream()
                .map(each -> each.origins)
                .filter(each -> !each.all().isEmpty())
                .distinct();
    }

    boolean isEmpty() {
        return processes.isEmpty() && awaited.isEmpty();
    }

    /// Each process continues a durable consumer.
    Optional<LocalConsumer> find(long process) {
        return processes.stream()
                .filter(each -> !isTemporary() || each.process().id() == process)
                .findAny();
    }

    void add(LocalConsumer consumer) {
        processes.add(consumer);
        ProcessState process = consumer.process();
        ClientProcess successor = new ClientProcess(process.id(), process.place(), true);
        if (!awaited.removeIf(each -> each.id() == process.id())) {
            awaited.stream()
                    .filter(each -> each.hasCrashed() && each.precedes(successor))
                    .findAny()
                    .ifPresent(awaited::remove);
        }
        updateEntry();
    }

    void await(Lifespan lifespan, LongSupplier nanos) {
        lifespan.awaited().forEach(each -> awaited.add(new ProcessState(each, true, nanos)));
    }

    /// Call this each second while the node is ready. Returns whether an awaited process has ended.
    boolean tick() {
        awaited.forEach(ProcessState::tick);
        return awaited.removeIf(ProcessState::hasEnded);
    }

    void remove(LocalConsumer consumer) {
        processes.remove(consumer);
        updateEntry();
    }

    ConsumerEntry entry() {
        return entry;
    }

    /// The entry of a temporary consumer has the topics of all processes, and does not change with a process that is
    /// like the others. If they have several clients, it belongs to none.
    void updateEntry() {
        if (!isTemporary()) {
            processes.forEach(only -> entry = only.entry());
            return;
        }
        Set<String> topics = new HashSet<>();
        Set<String> clients = new HashSet<>();
        Stream.concat(processes.stream().map(LocalConsumer::entry), awaited.isEmpty() ? Stream.of() : Stream.of(entry))
                .forEach(each -> {
                    topics.addAll(each.topics().patterns());
                    clients.add(each.client());
                });
        if (!topics.isEmpty()) {
            entry = new ConsumerEntry(
                    entry.id(),
                    clients.size() == 1 ? clients.iterator().next() : "",
                    topics.size() <= TopicPatterns.MAX_PATTERNS
                            ? new TopicPatterns(List.copyOf(topics))
                            : TopicPatterns.ALL,
                    entry.expiry(),
                    entry.beganMillis(),
                    false,
                    "",
                    Lifespan.TEMPORARY);
        }
    }

    /// Also those of which the node has only the entry.
    List<ProcessState> states() {
        return Stream.concat(processes.stream().map(LocalConsumer::process), awaited.stream())
                .toList();
    }

    /// See [ConsumerRegistry.Local#running].
    List<SavedProcess> running() {
        return Stream.concat(
                        processes.stream().filter(each -> !each.isInProcess()).map(LocalConsumer::process),
                        awaited.stream())
                .filter(ProcessState::mayRun)
                .map(ProcessState::save)
                .toList();
    }

    /// The state of its worst process.
    ConsumerStatus status(String host) {
        if (!isTemporary()) {
            return processes.getFirst().status();
        }
        List<ConsumerStatus> all = processes.stream()
                .filter(each -> each.process().mayRun())
                .map(LocalConsumer::status)
                .toList();
        Optional<ConsumerStatus> worst = all.stream()
                .min(Comparator.comparingInt(each -> STATES.indexOf(each.state())))
                .filter(each -> awaited.isEmpty() || each.state() != ConsumerStatus.State.RUNNING);
        ConsumerStatus.State state = worst.map(ConsumerStatus::state).orElse(ConsumerStatus.State.STOPPED);
        List<ConsumerStatus> alike =
                all.stream().filter(each -> each.state() == state).toList();
        String description = worst.map(
                        each -> each.description() + " (" + (alike.size() < all.size() ? alike.size() + " of " : "")
                                + all.size() + (all.size() == 1 ? " process)" : " processes)"))
                .orElse(awaited.isEmpty() ? "stopped: its last process has ended" : NOT_CONNECTED);
        long lag = alike.stream().mapToLong(each -> each.lag().orElse(0)).max().orElse(0);
        Optional<ConsumerStatus.LastFailure> failure = all.stream()
                .flatMap(each -> each.lastFailure().stream())
                .max(Comparator.comparing(ConsumerStatus.LastFailure::time));
        return entry.status(host, name, state, description, lag, failure, all.size(), alike.size());
    }

    /// The worst result of the processes that the record concerns.
    Result result(Subject record) {
        if (!isTemporary()) {
            return processes.getFirst().result(record);
        }
        Stream<Result> ofAwaited = awaited.stream().allMatch(ProcessState::hasEnded)
                ? Stream.of()
                : Stream.of(ProcessState.doubtOf(awaited)
                        .map(text -> Result.silent(entry.id(), "unknown: " + text))
                        .orElseGet(() -> Result.of(entry.id(), ConsumerResult.State.STOPPED, NOT_CONNECTED)));
        List<Result> all = Stream.concat(
                        processes.stream()
                                .filter(each -> !each.process().hasEnded())
                                .filter(each -> each.entry().topics().matches(record.topic()))
                                .map(each -> each.result(record)),
                        ofAwaited)
                .filter(each -> !each.beganLater())
                .toList();
        return all.stream()
                .min(Comparator.comparingInt(NamedConsumer::rank))
                .map(worst -> worst.withProcesses(all.size()))
                .orElseGet(() -> Result.ended(entry.id()));
    }

    private static int rank(Result result) {
        if (result.state() == ConsumerResult.State.HANDLED) {
            return result.reply().isEmpty() ? 4 : 3;
        }
        return result.isSettled() ? 0 : result.state() == ConsumerResult.State.WAITING ? 2 : 1;
    }
}
