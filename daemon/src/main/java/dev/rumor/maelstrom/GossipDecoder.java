package dev.rumor.maelstrom;

import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RunCodec;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Reads the protocol messages of a peer, and checks every limit that the core relies on. [GossipEncoder]
/// describes the format.
final class GossipDecoder {

    private static final int HEX = 16;

    private GossipDecoder() {}

    /// @throws MalformedException if any part is invalid
    static List<Message> parts(JsonValue.Fields body) throws MalformedException {
        try {
            return objects(body, "parts", GossipDecoder::part);
        } catch (IllegalArgumentException outOfBounds) {
            throw new MalformedException(outOfBounds.getMessage());
        }
    }

    private static Message part(JsonValue.Fields part) throws MalformedException {
        if (part.values().size() != 1) {
            throw new MalformedException(
                    "a part must have exactly one field, not " + part.values().keySet());
        }
        Map.Entry<String, JsonValue> entry = part.values().entrySet().iterator().next();
        JsonValue.Fields fields = JsonValue.fieldsOf("a part", entry.getValue());
        return switch (entry.getKey()) {
            case "ping" -> new Message.Ping(fields.number("number"));
            case "pong" -> new Message.Pong(fields.number("number"));
            case "entries" ->
                new Message.Entries(objects(fields, "entries", GossipDecoder::entry), fields.bool("complete"));
            case "runs" ->
                new Message.Runs(
                        new Message.Delivery(fields.bool("forwarded"), fields.bool("urgent")),
                        objects(fields, "runs", GossipDecoder::run));
            case "fetch" -> new Message.Fetch(lines(fields, "missing", 4, GossipDecoder::missing));
            case "unavailable" ->
                new Message.Unavailable(
                        origin(fields, "origin"),
                        position(fields, "after"),
                        position(fields, "next"),
                        fields.bool("trimmed"));
            case "digest" ->
                new Message.Digest(
                        hex(fields, "cutoff"), hex(fields, "vector"), hex(fields, "commits"), hex(fields, "entries"));
            case "vector" ->
                new Message.Vector(
                        lines(fields, "stored", 7, GossipDecoder::stored),
                        fields.bool("complete"),
                        fields.bool("answer"),
                        fields.bool("active"));
            case "history" ->
                new Message.History(
                        origin(fields, "origin"),
                        lines(fields, "positions", 2, words -> position(words, 0)),
                        lines(fields, "skipped", 4, words -> new Gap(position(words, 0), position(words, 2))));
            case "receipts" -> new Message.Receipts(lines(fields, "receipts", 6, GossipDecoder::receipt));
            case "commits" -> new Message.Commits(lines(fields, "commits", 6, GossipDecoder::commit));
            case "status_query" ->
                new Message.StatusQuery(fields.number("number"), origin(fields, "origin"), record(fields, "record"));
            case "status_answer" ->
                new Message.StatusAnswer(
                        fields.number("number"),
                        fields.bool("known"),
                        (int) fields.number("stored"),
                        texts(fields, "missing"));
            default -> throw new MalformedException("unknown part '" + entry.getKey() + "'");
        };
    }

    // --- members

    private static Entry entry(JsonValue.Fields fields) throws MalformedException {
        if (fields.has("member")) {
            return new Member(
                    origin(fields, "member"),
                    fields.number("version"),
                    fields.bool("active"),
                    fields.number("joined_millis"),
                    fields.bool("ephemeral"),
                    texts(fields, "addresses"),
                    fields.text("software"));
        }
        if (fields.has("absence")) {
            return new Absence(origin(fields, "absence"), fields.number("version"));
        }
        if (fields.has("removal")) {
            return new Removal(
                    origin(fields, "removal"),
                    Removal.Reason.valueOf(fields.text("reason")),
                    fields.number("removed_millis"),
                    record(fields, "stored_up_to"));
        }
        return new Branch(origin(fields, "branch"), position(fields, "first"));
    }

    // --- records

    private static Run run(JsonValue.Fields fields) throws MalformedException {
        String[] words = words("'run'", fields.text("run"), 6);
        List<JsonValue> records = fields.array("records");
        int[] lengths = new int[records.size()];
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int k = 0; k < lengths.length; k++) {
            byte[] record = JsonValue.textOf("a record", records.get(k)).getBytes(StandardCharsets.UTF_8);
            bytes.writeBytes(record);
            lengths[k] = record.length;
        }
        Run run = new Run(
                origin(words[0]),
                position(words, 1),
                record(words[3]),
                hex(words[4]),
                lengths,
                bytes.toByteArray(),
                hex(words[5]));
        if (!RunCodec.verify(run)) {
            throw new MalformedException("the hash of " + run + " does not match its records");
        }
        return run;
    }

    private static Message.Missing missing(String... words) {
        return new Message.Missing(origin(words[0]), position(words, 1), record(words[3]));
    }

    private static Message.Stored stored(String... words) {
        return new Message.Stored(
                origin(words[0]),
                position(words, 1),
                position(words, 3),
                Integer.parseInt(words[5]),
                Integer.parseInt(words[6]));
    }

    private static Message.Receipt receipt(String... words) {
        return new Message.Receipt(
                origin(words[0]),
                Long.parseLong(words[1]),
                Long.parseLong(words[2]),
                origin(words[3]),
                position(words, 4));
    }

    private static Message.Commit commit(String... words) {
        return new Message.Commit(
                origin(words[0]),
                position(words, 1),
                Integer.parseInt(words[3]),
                Integer.parseInt(words[4]),
                words[5].equals("all"));
    }

    // --- values

    private static Origin origin(JsonValue.Fields fields, String field) throws MalformedException {
        return origin(fields.text(field));
    }

    private static Origin origin(String text) {
        int end = text.lastIndexOf('~');
        if (end < 0) {
            throw new IllegalArgumentException("an origin must be name~tag, not '" + text + "'");
        }
        return new Origin(text.substring(0, end), Integer.parseInt(text, end + 1, text.length(), Character.MAX_RADIX));
    }

    private static Position position(JsonValue.Fields fields, String field) throws MalformedException {
        return position(words("'" + field + "'", fields.text(field), 2), 0);
    }

    /// @param index the index of the record number; the hash follows it
    private static Position position(String[] words, int index) {
        return new Position(Long.parseLong(words[index], Character.MAX_RADIX), hex(words[index + 1]));
    }

    private static long record(JsonValue.Fields fields, String field) throws MalformedException {
        return record(fields.text(field));
    }

    private static long record(String text) {
        long number = Long.parseLong(text, Character.MAX_RADIX);
        return new Position(number, 0).number(); // checks the limits
    }

    private static long hex(JsonValue.Fields fields, String field) throws MalformedException {
        return hex(fields.text(field));
    }

    private static long hex(String text) {
        return Long.parseUnsignedLong(text, HEX);
    }

    private static String[] words(String description, String text, int count) throws MalformedException {
        String[] words = text.split(" ", -1);
        if (words.length != count) {
            throw new MalformedException(description + " must have " + count + " words, not '" + text + "'");
        }
        return words;
    }

    // --- lists

    private interface LineParser<T> {
        T parse(String... words);
    }

    private interface ObjectParser<T> {
        T parse(JsonValue.Fields fields) throws MalformedException;
    }

    private static List<String> texts(JsonValue.Fields fields, String field) throws MalformedException {
        List<String> texts = new ArrayList<>();
        for (JsonValue each : fields.array(field)) {
            texts.add(JsonValue.textOf("each of '" + field + "'", each));
        }
        return texts;
    }

    /// @param count the number of words in each line
    private static <T> List<T> lines(JsonValue.Fields fields, String field, int count, LineParser<T> parser)
            throws MalformedException {
        List<T> values = new ArrayList<>();
        for (String each : texts(fields, field)) {
            values.add(parser.parse(words("each of '" + field + "'", each, count)));
        }
        return values;
    }

    private static <T> List<T> objects(JsonValue.Fields fields, String field, ObjectParser<T> parser)
            throws MalformedException {
        List<T> values = new ArrayList<>();
        for (JsonValue each : fields.array(field)) {
            values.add(parser.parse(JsonValue.fieldsOf("each of '" + field + "'", each)));
        }
        return values;
    }
}
