package dev.rumor.maelstrom;

import dev.rumor.protocol.log.Run;
import dev.rumor.wire.frame.MalformedException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/// The content of a record, as JSON: `{"broadcast":17}`, `{"add":[1,"two"]}`, `{"delta":-3}`,
/// `{"write":{"1":6,"2":7},"timestamp":115605504000000000}`, `{"append":"hello","log":"k1"}`.
sealed interface Operation {

    record Broadcast(JsonValue value) implements Operation {
        @Override
        public JsonValue.Fields fields() {
            return new JsonValue.Fields().put("broadcast", value);
        }
    }

    /// Adds an element to the set.
    record Add(JsonValue element) implements Operation {
        @Override
        public JsonValue.Fields fields() {
            return new JsonValue.Fields().put("add", element);
        }
    }

    /// Adds a number to the counter.
    record Count(BigInteger delta) implements Operation {
        @Override
        public JsonValue.Fields fields() {
            return new JsonValue.Fields().put("delta", new JsonValue.Raw(delta.toString()));
        }
    }

    /// Writes several [registers][Registers] at the same time.
    ///
    /// @param values the new values by key
    /// @param timestamp see [dev.rumor.state.entry.StateRecord]
    record Write(JsonValue.Fields values, long timestamp) implements Operation {
        @Override
        public JsonValue.Fields fields() {
            return new JsonValue.Fields().put("write", values).put("timestamp", timestamp);
        }
    }

    /// Appends a message to a [log][MessageLogs].
    record Append(String log, JsonValue message) implements Operation {
        @Override
        public JsonValue.Fields fields() {
            return new JsonValue.Fields().put("append", message).put("log", log);
        }
    }

    JsonValue.Fields fields();

    default byte[] encode() {
        return fields().write().getBytes(StandardCharsets.UTF_8);
    }

    /// @throws MalformedException if the text is not an operation
    static Operation parse(String record) throws MalformedException {
        JsonValue.Fields fields = JsonValue.fieldsOf("a record", JsonValue.read(record));
        if (fields.has("broadcast")) {
            return new Broadcast(fields.get("broadcast"));
        }
        if (fields.has("write")) {
            return new Write(fields.object("write"), fields.number("timestamp"));
        }
        if (fields.has("append")) {
            return new Append(fields.text("log"), fields.get("append"));
        }
        return fields.has("add") ? new Add(fields.get("add")) : new Count(fields.integer("delta"));
    }

    static Stream<String> records(Run run) {
        Stream.Builder<String> records = Stream.builder();
        int offset = 0;
        for (int k = 0; k < run.count(); k++) {
            records.add(new String(run.bytes(), offset, run.length(k), StandardCharsets.UTF_8));
            offset += run.length(k);
        }
        return records.build();
    }
}
