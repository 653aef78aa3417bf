package dev.rumor.client;

import dev.rumor.client.text.Utf8;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A record that was read from a node.
@NullMarked
public final class ReceivedRecord extends ResultValue {

    private final RecordId id;
    private final String topic;
    private final byte[] payload;
    private final Instant time;
    private final String originKey;

    ReceivedRecord(RecordId id, String topic, byte[] payload, Instant time, String originKey) {
        this.id = id;
        this.topic = topic;
        this.payload = payload;
        this.time = time;
        this.originKey = originKey;
    }

    public RecordId id() {
        return id;
    }

    /// May be empty.
    public String topic() {
        return topic;
    }

    /// The array is not copied, so do not change it.
    public byte[] payload() {
        return payload;
    }

    /// When the record was broadcast, according to the clock of its origin.
    public Instant time() {
        return time;
    }

    /// The verified public key of the origin, for a reader that trusts only some keys. Empty for each other reader, and
    /// if the key is unknown.
    public String originKey() {
        return originKey;
    }

    /// The payload as text; empty if the payload is not valid UTF-8.
    public Optional<String> text() {
        return Utf8.decode(payload);
    }

    @Override
    public String toString() {
        return id + " (" + payload.length + " B)";
    }

    @Override
    List<Object> content() {
        return List.of(id, topic, ByteBuffer.wrap(payload), time, originKey);
    }
}
