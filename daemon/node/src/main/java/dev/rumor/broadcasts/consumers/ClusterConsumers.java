package dev.rumor.broadcasts.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.host.Callback;
import dev.rumor.host.TypedQuestion;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.ProgramEntry;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.ConsumerCodec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Asks the members about their consumers, or about their jobs. The registry must be loaded. A method throws a
/// [NodeException] if it cannot ask.
///
/// @param <T> the entry
/// @param <S> the state that a member reports for an entry
public final class ClusterConsumers<T extends ProgramEntry<T>, S> {

    /// The differences between consumers and jobs.
    public interface Kind<T, S> {

        /// Distinguishes a consumer from an earlier one with the same name.
        long id(Known<T> known);

        /// As in [ConsumerResult#name].
        String name(Known<T> known);

        /// Whether a removal during a wait fails it.
        boolean reportsRemoval();

        Question.Topic listingTopic();

        /// @param removals the ids of the consumers that the hosts remove first
        byte[] encodeListing(Set<String> hosts, List<Long> removals);

        /// By the name of the entry.
        Optional<Map<String, S>> decodeStates(byte[] answer);

        /// The answer of this node. It fails if a removal is not complete.
        CompletableFuture<Map<String, S>> listOwn(List<Long> removals);
    }

    /// @param state empty if the host has not reported it
    /// @param silence describes that case
    public record Listed<T, S>(String host, T entry, String name, Optional<S> state, String silence) {}

    /// @param answered the hosts that have had a selected consumer
    /// @param gone those of them that lack one now
    public record Removed(List<String> answered, List<String> gone) {}

    static final String UNDECODABLE = "unknown: its entry cannot be decoded; see 'rumor doctor'";

    private final ConsumerRegistry.Parts parts;
    private final ConsumerRegistry<T> registry;
    private final Kind<T, S> kind;
    private final Set<HandlingWait<T>> waits = new HashSet<>();

    public ClusterConsumers(ConsumerRegistry.Parts parts, ConsumerRegistry<T> registry, Kind<T, S> kind) {
        this.parts = parts;
        this.registry = registry;
        this.kind = kind;
    }

    public MemberList members() {
        return MemberList.of(parts.queries());
    }

    // --- results

    /// @param deadline in the time of [System#nanoTime]
    /// @return a task that stops waiting without a result
    public Runnable await(Awaited<T> awaited, long deadline, Consumer<List<ConsumerResult>> done) {
        return start(new HandlingWait<>(parts, registry, kind, awaited, deadline, false), done);
    }

    /// Reports the present results of the consumers that existed at the broadcast, and the failures of those that
    /// have ended. If a host is silent, the times of its consumer and of the record decide which came first.
    ///
    /// @return as [#await]
    public Runnable examine(Awaited<T> awaited, Consumer<List<ConsumerResult>> done) {
        long deadline = System.nanoTime() + MemberQueries.MAX_WAIT.toNanos();
        return start(new HandlingWait<>(parts, registry, kind, awaited, deadline, true), done);
    }

    private Runnable start(HandlingWait<T> wait, Consumer<List<ConsumerResult>> done) {
        waits.add(wait);
        CompletableFuture<List<ConsumerResult>> results = wait.start();
        results.whenComplete((_, _) -> waits.remove(wait)).thenAccept(done);
        return () -> results.cancel(false);
    }

    public void close() {
        List.copyOf(waits).forEach(each -> each.end(true));
    }

    // --- lists and removals

    /// See [dev.rumor.api.Consumers] for `host`. A host that is restarting has no member, but still has consumers.
    public Predicate<String> selectHosts(String host, MemberList members) {
        if (host.equals(ConsumerCodec.Listing.ALL_HOSTS)) {
            return _ -> true;
        } else if (host.isEmpty() || host.equals(parts.name())) {
            return parts.name()::equals;
        } else if (!members.contains(host)
                && registry.counting(members).noneMatch(each -> each.host().equals(host))) {
            throw new NodeException(ErrorCode.NOT_KNOWN, "no member has the name " + MalformedException.quote(host));
        }
        return host::equals;
    }

    private List<Known<T>> select(String host, Predicate<Known<T>> isSelected) {
        MemberList members = members();
        Predicate<String> hosts = selectHosts(host, members);
        return registry.counting(members)
                .filter(each -> hosts.test(each.host()) && isSelected.test(each))
                .toList();
    }

    /// Leaves out the consumers that their hosts have removed meanwhile.
    public void list(String host, Predicate<T> isVisible, Consumer<List<Listed<T, S>>> done) {
        List<Known<T>> known = select(host, each -> isVisible.test(each.entry()));
        ask(known, List.of(), answers -> {
            MemberList members = members();
            List<Listed<T, S>> all = new ArrayList<>();
            for (Known<T> each : known) {
                Map<String, S> ofHost = answers.get(each.host());
                Optional<S> state = Optional.ofNullable(ofHost == null ? null : ofHost.get(each.name()));
                String silence = ofHost == null
                        ? members.describeSilence(each.host())
                        : "unknown: not connected since the restart of its daemon";
                if (!each.isDecoded()) {
                    all.add(new Listed<>(each.host(), each.entry(), kind.name(each), Optional.empty(), UNDECODABLE));
                } else if (ofHost == null || state.isPresent() || registry.isOfFormerMember(each)) {
                    all.add(new Listed<>(each.host(), each.entry(), kind.name(each), state, silence));
                }
            }
            done.accept(all);
        });
    }

    /// Removes nothing if the client may not remove all selected consumers.
    ///
    /// @param name as in [ConsumerResult#name]
    /// @param subject describes them in an error
    public void remove(String name, String host, String subject, Predicate<T> mayRemove, Callback<Removed> done) {
        List<Known<T>> known = select(host, each -> kind.name(each).equals(name));
        if (!known.stream().map(Known::entry).allMatch(mayRemove)) {
            throw new NodeException(
                    ErrorCode.DENIED,
                    "permission denied: " + subject + " belongs to another client, so only an admin can remove it");
        }
        ask(known, known.stream().map(kind::id).distinct().toList(), answers -> {
            // A host that can decode its entry has another id for it, and has removed nothing.
            Predicate<Known<T>> canRemain = each -> !answers.containsKey(each.host())
                    || !each.isDecoded()
                            && answers.getOrDefault(each.host(), Map.of()).containsKey(each.name());
            List<String> silent = hosts(known, canRemain);
            List<String> answered = hosts(known, canRemain.negate());
            if (silent.isEmpty()) {
                done.succeeded(new Removed(
                        answered,
                        hosts(
                                known,
                                each -> !answers.getOrDefault(each.host(), Map.of())
                                        .containsKey(each.name()))));
            } else {
                done.failed(new NodeException(
                        ErrorCode.OUTCOME_UNKNOWN,
                        subject + " "
                                + (answered.isEmpty()
                                        ? ""
                                        : "was removed on " + ReaderText.abridge(answered) + ", but ")
                                + "can remain on " + ReaderText.abridge(silent)
                                + ": a host removes its consumers itself, so it must be present"
                                + " and have a working disk; try again, or evict a lost member"));
            }
        });
    }

    private List<String> hosts(List<Known<T>> known, Predicate<Known<T>> isSelected) {
        return known.stream().filter(isSelected).map(Known::host).distinct().toList();
    }

    /// @param done receives the states of each member that has answered
    private void ask(List<Known<T>> known, List<Long> removals, Consumer<Map<String, Map<String, S>>> done) {
        MemberList members = members();
        Set<String> hosts = Set.copyOf(hosts(known, each -> members.canAnswer(each.host())));
        if (hosts.equals(Set.of(parts.name()))) {
            kind.listOwn(removals)
                    .whenComplete(
                            (all, failure) -> done.accept(failure == null ? Map.of(parts.name(), all) : Map.of()));
        } else {
            TypedQuestion.ask(
                    parts.queries(),
                    kind.listingTopic(),
                    hosts,
                    kind.encodeListing(hosts, removals),
                    kind::decodeStates,
                    done);
        }
    }
}
