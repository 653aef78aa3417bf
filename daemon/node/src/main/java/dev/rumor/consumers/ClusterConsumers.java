package dev.rumor.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.host.Callback;
import dev.rumor.host.NodeLoop;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.ConsumerCodec.Listing;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Asks the members about their consumers. The registry must be loaded. A method throws a [NodeException] if it cannot
/// ask.
public final class ClusterConsumers {

    private static final int MAX_REQUESTS = 1_024;

    record Parts(NodeLoop node, MemberQueries queries, ConsumerRegistry registry) {}

    private final Parts parts;
    private final ConsumerAnswers own;
    private final Set<HandlingWait> waits = new HashSet<>();

    /// Clients that only read must not take the room of broadcasts.
    private final Semaphore broadcasts = new Semaphore(MAX_REQUESTS);

    private final Semaphore questions = new Semaphore(MAX_REQUESTS);

    ClusterConsumers(Parts parts, ConsumerAnswers own) {
        this.parts = parts;
        this.own = own;
    }

    /// Counts a request until it ends. Call this first, on any thread.
    public void admit(CompletableFuture<?> request, boolean isBroadcast) {
        Semaphore room = isBroadcast ? broadcasts : questions;
        if (!room.tryAcquire()) {
            throw new NodeException(
                    ErrorCode.OVERLOADED,
                    "too many " + (isBroadcast ? "broadcasts" : "requests")
                            + " are waiting for consumers: the limit is " + MAX_REQUESTS);
        }
        request.whenComplete((_, _) -> room.release());
    }

    private MemberList membersToAsk() {
        return MemberList.of(parts.queries()).requireRelease06();
    }

    /// The entries of a removed member can remain for a while, so only those of members count.
    private Stream<KnownConsumer> consumersOf(Collection<String> hosts) {
        return hosts.stream().flatMap(host -> parts.registry().of(host).values().stream());
    }

    // --- results

    /// The consumers for which a broadcast with this topic has to wait.
    public List<KnownConsumer> beforeBroadcast(String topic) {
        return consumersOf(membersToAsk().byName().keySet())
                .filter(each -> each.entry().topics().matches(topic))
                .toList();
    }

    /// @param deadline in the time of [System#nanoTime]
    /// @return a task that stops waiting without a result
    public Runnable await(Subject record, List<KnownConsumer> known, long deadline, Consumer<Handling> done) {
        return start(record, known, wait -> wait.askUntil(deadline), wait -> done.accept(wait.report((_, _) -> true)));
    }

    /// Reports the present results of the consumers that existed at the broadcast, and still do. If a host is
    /// silent, the times of its consumer and of the record decide which of them came first.
    ///
    /// @return as [#await]
    public Runnable examine(Subject record, long recordMillis, Consumer<Handling> done) {
        BiPredicate<KnownConsumer, Optional<ConsumerCodec.Result>> isShown = (consumer, answer) -> answer.map(
                        result -> !result.beganLater() && result.state() != ConsumerResult.State.REMOVED)
                .orElse(consumer.beganMillis() <= recordMillis);
        return start(
                record,
                beforeBroadcast(record.topic()),
                HandlingWait::askOnce,
                wait -> done.accept(wait.report(isShown)));
    }

    private Runnable start(
            Subject record, List<KnownConsumer> known, Consumer<HandlingWait> ask, Consumer<HandlingWait> done) {
        HandlingWait wait = new HandlingWait(parts, record, known, ended -> {
            waits.remove(ended);
            done.accept(ended);
        });
        waits.add(wait);
        // The caller can run while the node handles an event.
        parts.node().tryPost(() -> ask.accept(wait));
        return () -> {
            waits.remove(wait);
            wait.cancel();
        };
    }

    void close() {
        List.copyOf(waits).forEach(HandlingWait::end);
    }

    // --- lists and removals

    private String self() {
        return parts.queries().self().name();
    }

    /// See [dev.rumor.api.Consumers] for `host`.
    private List<KnownConsumer> select(String host) {
        if (host.isEmpty() || host.equals(self())) {
            return consumersOf(List.of(self())).toList();
        }
        MemberList members = membersToAsk();
        if (!host.equals(Listing.ALL_HOSTS) && !members.contains(host)) {
            throw new NodeException(ErrorCode.NOT_KNOWN, "no member has the name " + MalformedException.quote(host));
        }
        return consumersOf(host.equals(Listing.ALL_HOSTS) ? members.byName().keySet() : List.of(host))
                .toList();
    }

    public void list(String host, Predicate<ConsumerEntry> isVisible, Consumer<List<ConsumerStatus>> done) {
        List<KnownConsumer> known = select(host).stream()
                .filter(each -> isVisible.test(each.entry()))
                .toList();
        ask(known, List.of(), answers -> {
            MemberList members = MemberList.of(parts.queries());
            done.accept(known.stream()
                    .flatMap(each -> status(each, answers, members).stream())
                    .toList());
        });
    }

    /// Empty if its host has removed the consumer meanwhile.
    private static Optional<ConsumerStatus> status(
            KnownConsumer consumer, Map<String, List<ConsumerStatus>> answers, MemberList members) {
        List<ConsumerStatus> ofHost = answers.get(consumer.host());
        Optional<ConsumerStatus> own = find(consumer, ofHost == null ? List.of() : ofHost);
        if (ofHost != null && own.isEmpty()) {
            return Optional.empty();
        }
        ConsumerEntry entry = consumer.entry();
        return Optional.of(new ConsumerStatus(
                consumer.host(),
                consumer.name(),
                entry.client(),
                entry.topics().patterns(),
                own.map(ConsumerStatus::state).orElse(ConsumerStatus.State.UNKNOWN),
                own.map(ConsumerStatus::description).orElseGet(() -> members.describeSilence(consumer.host())),
                own.map(ConsumerStatus::lag).orElse(OptionalLong.empty()),
                own.flatMap(ConsumerStatus::lastFailure),
                entry.expiry()));
    }

    private static Optional<ConsumerStatus> find(KnownConsumer consumer, List<ConsumerStatus> ofHost) {
        return ofHost.stream()
                .filter(each -> each.name().equals(consumer.name()))
                .findAny();
    }

    /// Removes nothing if the client may not remove all selected consumers.
    public void remove(String name, String host, Predicate<ConsumerEntry> mayRemove, Callback<List<String>> done) {
        List<KnownConsumer> known =
                select(host).stream().filter(each -> each.name().equals(name)).toList();
        if (!known.stream().map(KnownConsumer::entry).allMatch(mayRemove)) {
            throw new NodeException(
                    ErrorCode.DENIED,
                    "permission denied: the consumer '" + name
                            + "' belongs to another client, so only an admin can remove it");
        }
        List<String> hosts = known.stream().map(KnownConsumer::host).toList();
        ask(known, known.stream().map(each -> each.entry().id()).toList(), answers -> {
            List<String> silent =
                    hosts.stream().filter(each -> !answers.containsKey(each)).toList();
            List<String> removed = hosts.stream().filter(answers::containsKey).toList();
            if (silent.isEmpty()) {
                done.succeeded(hosts);
            } else {
                done.failed(incompleteRemoval("the consumer '" + name + "'", removed, silent));
            }
        });
    }

    public static NodeException incompleteRemoval(String subject, List<String> removed, List<String> silent) {
        return new NodeException(
                ErrorCode.OUTCOME_UNKNOWN,
                subject + " " + (removed.isEmpty() ? "" : "was removed on " + ReaderText.abridge(removed) + ", but ")
                        + "can remain on " + ReaderText.abridge(silent)
                        + ": a host removes its consumers itself, so it must be present"
                        + " and have a working disk; try again, or evict a lost member");
    }

    /// @param done receives the consumers of each member that has answered
    private void ask(List<KnownConsumer> known, List<Long> removals, Consumer<Map<String, List<ConsumerStatus>>> done) {
        MemberList members = MemberList.of(parts.queries());
        Set<String> hosts = known.stream()
                .map(KnownConsumer::host)
                .filter(members::canAnswer)
                .collect(Collectors.toSet());
        Listing listing = new Listing(hosts.size() == 1 ? hosts.iterator().next() : Listing.ALL_HOSTS, removals);
        if (hosts.isEmpty()) {
            done.accept(Map.of());
        } else if (hosts.equals(Set.of(self()))) {
            own.perform(listing)
                    .whenComplete((all, failure) -> done.accept(failure == null ? Map.of(self(), all) : Map.of()));
        } else {
            parts.queries().ask(new ListingQuestion(listing, hosts, done));
        }
    }
}
