package dev.rumor.broadcasts.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.broadcasts.consumers.ConsumerNotes.Dismissed;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.Timestamps;
import dev.rumor.host.Callback;
import dev.rumor.host.TypedQuestion;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.ConsumerNote;
import dev.rumor.wire.questions.ConsumerCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The findings about the consumers of this node. Each client can see them, so they omit the topics and the reasons of
/// failures.
public final class ConsumerFindings {

    /// A rolling update also displaces a process, so this finding ends by itself.
    private static final Duration DISPLACED_TIME = Duration.ofMinutes(10);

    private final LocalConsumer.Context context;
    private final LocalConsumers local;
    private final MemberQueries queries;

    ConsumerFindings(LocalConsumer.Context context, LocalConsumers local, MemberQueries queries) {
        this.context = context;
        this.local = local;
        this.queries = queries;
        queries.serve(Question.Topic.DISMISS, this::answer);
    }

    public List<Finding> all() {
        List<Finding> findings = new ArrayList<>();
        for (NamedConsumer each : local.all()) {
            Optional.of(each.status(context.self()))
                    .filter(ConsumerStatus::needsAttention)
                    .map(this::ofState)
                    .ifPresent(findings::add);
            if (context.clock().getAsLong() - each.displacedMillis < DISPLACED_TIME.toMillis()) {
                findings.add(finding(
                        each.name,
                        "was taken from a running process by another one",
                        "if both need the records, use a temporary consumer (--temporary), or give each its own name"));
            }
            each.origins()
                    .flatMap(origins -> ofOrigins(each, origins))
                    .distinct()
                    .forEach(findings::add);
        }
        context.notes().failures().map(this::ofFailures).forEach(findings::add);
        return findings;
    }

    private Finding ofState(ConsumerStatus status) {
        long lag = status.lag().orElse(0);
        return finding(
                status.name(),
                "is " + (status.state() == ConsumerStatus.State.FAILING ? "failing" : status.description())
                        + (lag == 0 ? "" : ", and has not handled " + Quantity.records(lag)),
                status.state() == ConsumerStatus.State.STOPPED
                        ? "start its program, or run " + command("remove", status.name())
                        : "run 'rumor consumers --host " + context.self() + "', and read the log of its program");
    }

    private Stream<Finding> ofOrigins(NamedConsumer consumer, TrustedOrigins origins) {
        return OriginTrust.of(context.node().view()).findUnused(origins).stream()
                .map(origin -> finding(
                        consumer.name,
                        "trusts the origin " + origin + ", which no member has",
                        "remove it from the origins of the handler, or replace it with the key that 'rumor members "
                                + "NAME' prints on the sender"));
    }

    private Finding ofFailures(ConsumerNote note) {
        ConsumerStatus.LastFailure last = note.lastFailure().orElseThrow();
        return finding(
                note.name(),
                "has failed or lost " + Quantity.records(note.failures()) + ", most recently " + last.id() + " at "
                        + Timestamps.format(last.time()),
                "repeat the broadcasts or repair the program, and run " + command("dismiss", note.name()));
    }

    private String command(String action, String name) {
        return "'rumor consumers " + action + " " + name + " --host " + context.self() + "'";
    }

    private Finding finding(String name, String problem, String remedy) {
        return DiagnosisResults.finding(
                Finding.Severity.WARNING, "consumer", context.self(), "the consumer '" + name + "' " + problem, remedy);
    }

    // --- dismissals

    private void answer(byte[] question, Consumer<byte[]> reply) {
        ConsumerCodec.decodeDismissal(question)
                .filter(each ->
                        each.host().equals(context.self()) || each.host().equals(ConsumerCodec.Listing.ALL_HOSTS))
                .ifPresent(each -> reply.accept(new byte[] {
                    (byte) context.notes().dismiss(each.name(), each.client()).ordinal()
                }));
    }

    /// See [dev.rumor.api.Consumers#dismiss].
    ///
    /// @param client empty for an admin
    public void dismiss(
            String name, Predicate<String> isSelected, Optional<String> client, Callback<List<String>> done) {
        MemberList members = MemberList.of(queries);
        List<String> hosts =
                members.byName().keySet().stream().filter(isSelected).toList();
        var dismissal = new ConsumerCodec.Dismissal(
                hosts.size() == 1 ? hosts.getFirst() : ConsumerCodec.Listing.ALL_HOSTS, name, client);
        Set<String> present = hosts.stream().filter(members::canAnswer).collect(Collectors.toSet());
        TypedQuestion.ask(
                queries,
                Question.Topic.DISMISS,
                present,
                ConsumerCodec.encode(dismissal),
                ConsumerFindings::decode,
                answers -> {
                    Function<Optional<Dismissed>, List<String>> select = answer -> hosts.stream()
                            .filter(each ->
                                    Optional.ofNullable(answers.get(each)).equals(answer))
                            .toList();
                    List<String> denied = select.apply(Optional.of(Dismissed.DENIED));
                    List<String> silent = select.apply(Optional.empty());
                    if (!denied.isEmpty()) {
                        done.failed(new NodeException(
                                ErrorCode.DENIED,
                                "permission denied: on " + ReaderText.abridge(denied) + ", the consumer '" + name
                                        + "' belongs to another client, so only an admin can dismiss its failures"));
                    } else if (!silent.isEmpty()) {
                        done.failed(new NodeException(
                                ErrorCode.OUTCOME_UNKNOWN,
                                "failures of '" + name + "' can remain on " + ReaderText.abridge(silent)
                                        + ", which did not answer"));
                    } else {
                        done.succeeded(select.apply(Optional.of(Dismissed.YES)));
                    }
                });
    }

    private static Optional<Dismissed> decode(byte[] answer) {
        return Stream.of(Dismissed.values())
                .filter(each -> answer.length == 1 && answer[0] == each.ordinal())
                .findAny();
    }
}
