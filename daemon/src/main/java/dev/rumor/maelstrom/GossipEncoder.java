package dev.rumor.maelstrom;

import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Writes protocol messages as JSON that people can read:
/// `{"type":"gossip","parts":[{"runs":{…}},{"receipts":{…}}]}`.
///
/// Origins and record numbers have the same form as in record ids. Hashes and hybrid clocks are hexadecimal
/// strings, because many JSON parsers lose digits of large numbers. Records are strings and not JSON objects,
/// because the running hash covers every byte.
final class GossipEncoder {

    static final String TYPE = "gossip";
    static final String OVERLOADS = "overloads";

    private GossipEncoder() {}

    /// @param parts results of [#part]
    /// @param overloads how often the sender was overloaded
    static JsonValue body(Stream<JsonValue> parts, long overloads) {
        JsonValue.Fields body = new JsonValue.Fields().put("type", TYPE).put("parts", JsonValue.of(parts));
        return new JsonValue.Raw((overloads == 0 ? body : body.put(OVERLOADS, overloads)).write());
    }

    /// @param encodedRuns a cache, so that a run is encoded only once for all peers
    static JsonValue part(Message message, Map<Run, JsonValue> encodedRuns) {
        return switch (message) {
            case Message.Ping ping -> named("ping", new JsonValue.Fields().put("number", ping.number()));
            case Message.Pong pong -> named("pong", new JsonValue.Fields().put("number", pong.number()));
            case Message.Entries entries ->
                named(
                        "entries",
                        new JsonValue.Fields()
                                .put("entries", list(entries.entries(), GossipEncoder::entry))
                                .put("complete", JsonValue.of(entries.isComplete())));
            case Message.Runs runs ->
                named(
                        "runs",
                        new JsonValue.Fields()
                                .put("forwarded", JsonValue.of(runs.delivery().isForwarded()))
                                .put("urgent", JsonValue.of(runs.delivery().isReceiptUrgent()))
                                .put(
                                        "runs",
                                        list(
                                                runs.runs(),
                                                run -> encodedRuns.computeIfAbsent(run, GossipEncoder::run))));
            case Message.Fetch fetch ->
                named("fetch", new JsonValue.Fields().put("missing", list(fetch.missing(), GossipEncoder::missing)));
            case Message.Unavailable unavailable -> named("unavailable", unavailable(unavailable));
            case Message.Digest digest -> named("digest", digest(digest));
            case Message.Vector vector ->
                named(
                        "vector",
                        new JsonValue.Fields()
                                .put("stored", list(vector.stored(), GossipEncoder::stored))
                                .put("complete", JsonValue.of(vector.isComplete()))
                                .put("answer", JsonValue.of(vector.isAnswerRequired()))
                                .put("active", JsonValue.of(vector.isActive())));
            case Message.History history ->
                named(
                        "history",
                        new JsonValue.Fields()
                                .put("origin", history.origin().toString())
                                .put("positions", list(history.positions(), GossipEncoder::position))
                                .put("skipped", list(history.skipped(), GossipEncoder::gap)));
            case Message.Receipts receipts ->
                named(
                        "receipts",
                        new JsonValue.Fields().put("receipts", list(receipts.receipts(), GossipEncoder::receipt)));
            case Message.Commits commits ->
                named("commits", new JsonValue.Fields().put("commits", list(commits.commits(), GossipEncoder::commit)));
            case Message.StatusQuery query -> named("status_query", statusQuery(query));
            case Message.StatusAnswer answer -> named("status_answer", statusAnswer(answer));
            case Message.DirectoryQuery query -> throw notSupported(query);
            case Message.DirectoryStatus status -> throw notSupported(status);
            case Message.Hello hello -> throw notSupported(hello);
            case Message.Refusal refusal -> throw notSupported(refusal);
            case Message.Heartbeat heartbeat -> throw notSupported(heartbeat);
            case Message.ReportIds ids -> throw notSupported(ids);
            case Message.Reports reports -> throw notSupported(reports);
            case Message.Attach _,
                    Message.EntryIds _,
                    Message.Subscribe _,
                    Message.InTransit _,
                    Message.Query _,
                    Message.QueryAnswer _,
                    Message.AccessSync _,
                    Message.Claim _,
                    Message.Relayed _,
                    Message.Checkpoint _,
                    Message.CheckpointReceipts _,
                    Message.Summary _ -> throw notSupported(message);
            case Message.StateSync sync -> throw notSupported(sync);
        };
    }

    private static IllegalArgumentException notSupported(Message message) {
        return new IllegalArgumentException("this message is used only between nodes with connections: " + message);
    }

    private static JsonValue named(String name, JsonValue.Fields message) {
        return new JsonValue.Fields().put(name, message);
    }

    private static <T> JsonValue list(List<T> values, Function<T, JsonValue> write) {
        return JsonValue.of(values.stream().map(write));
    }

    // --- members

    private static JsonValue entry(Entry entry) {
        return switch (entry) {
            case Member member ->
                new JsonValue.Fields()
                        .put("member", member.origin().toString())
                        .put("version", member.version())
                        .put("active", JsonValue.of(member.isActive()))
                        .put("joined_millis", member.joinedMillis())
                        .put("ephemeral", JsonValue.of(member.isEphemeral()))
                        .put("addresses", list(member.addresses(), JsonValue.Text::new))
                        .put("software", member.software());
            case Absence absence ->
                new JsonValue.Fields()
                        .put("absence", absence.origin().toString())
                        .put("version", absence.version());
            case Removal removal ->
                new JsonValue.Fields()
                        .put("removal", removal.origin().toString())
                        .put("reason", removal.reason().name())
                        .put("removed_millis", removal.removedMillis())
                        .put("stored_up_to", number(removal.storedUpTo()));
            case Branch branch ->
                new JsonValue.Fields().put("branch", branch.origin().toString()).put("first", text(branch.first()));
        };
    }

    private static JsonValue.Fields statusQuery(Message.StatusQuery query) {
        return new JsonValue.Fields()
                .put("number", query.number())
                .put("origin", query.origin().toString())
                .put("record", number(query.record()));
    }

    private static JsonValue.Fields statusAnswer(Message.StatusAnswer answer) {
        return new JsonValue.Fields()
                .put("number", answer.number())
                .put("known", JsonValue.of(answer.isKnown()))
                .put("stored", answer.stored())
                .put("missing", list(answer.missing(), JsonValue.Text::new));
    }

    // --- records

    private static JsonValue.Fields unavailable(Message.Unavailable message) {
        return new JsonValue.Fields()
                .put("origin", message.origin().toString())
                .put("after", text(message.after()))
                .put("next", text(message.next()))
                .put("trimmed", JsonValue.of(message.isTrimmed()));
    }

    private static JsonValue.Fields digest(Message.Digest message) {
        return new JsonValue.Fields()
                .put("cutoff", Long.toHexString(message.cutoff()))
                .put("vector", Long.toHexString(message.vector()))
                .put("commits", Long.toHexString(message.commits()))
                .put("entries", Long.toHexString(message.entries()));
    }

    // Frequent values are encoded as one string each, which halves the time to parse a message.

    /// `n1~0k3f9x e3k9x0a1b2c4 7f… e3k9x0a1b2c5 1a229817e4c0000 42…`: origin, end of the previous run, number of
    /// the first record, hybrid clock, and running hash.
    private static JsonValue run(Run run) {
        String header = words(
                run.origin(),
                text(run.previous()),
                number(run.first()),
                Long.toHexString(run.clock()),
                Long.toHexString(run.end().hash()));
        return new JsonValue.Raw(new JsonValue.Fields()
                .put("run", header)
                .put("records", JsonValue.of(Operation.records(run).map(JsonValue.Text::new)))
                .write());
    }

    private static JsonValue missing(Message.Missing missing) {
        return new JsonValue.Text(words(missing.origin(), text(missing.after()), number(missing.upTo())));
    }

    private static JsonValue stored(Message.Stored stored) {
        return new JsonValue.Text(words(
                stored.origin(), text(stored.upTo()), text(stored.committed()), stored.members(), stored.activeHash()));
    }

    private static JsonValue receipt(Message.Receipt receipt) {
        return new JsonValue.Text(
                words(receipt.member(), receipt.version(), receipt.number(), receipt.origin(), text(receipt.upTo())));
    }

    private static JsonValue commit(Message.Commit commit) {
        String kind = commit.isComplete() ? "all" : "majority";
        return new JsonValue.Text(
                words(commit.origin(), text(commit.upTo()), commit.members(), commit.activeHash(), kind));
    }

    private static JsonValue position(Position position) {
        return new JsonValue.Text(text(position));
    }

    private static JsonValue gap(Gap gap) {
        return new JsonValue.Text(words(text(gap.after()), text(gap.upTo())));
    }

    /// `e3k9x0a1b2c4 7f…`: record number and running hash.
    private static String text(Position position) {
        return number(position.number()) + " " + Long.toHexString(position.hash());
    }

    private static String number(long record) {
        return Long.toString(record, Character.MAX_RADIX);
    }

    private static String words(Object... words) {
        StringBuilder text = new StringBuilder();
        for (Object word : words) {
            text.append(text.isEmpty() ? "" : " ").append(word);
        }
        return text.toString();
    }
}
