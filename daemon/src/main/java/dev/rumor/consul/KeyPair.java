package dev.rumor.consul;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rumor.client.AttributedValue;
import dev.rumor.client.KeyValue;
import java.io.IOException;
import java.time.Instant;

/// A key as Consul shows it.
///
/// @param hash of the content and not of the write, so an identical write wakes no client. The node must still
///     store such a write, because it can replace a value that this node has not received yet
record KeyPair(String key, byte[] value, long flags, Instant written, long hash) {

    static KeyPair of(String key, byte[] value, long flags, Instant written) {
        return new KeyPair(key, value, flags, written, ConsulIndex.hash(ConsulIndex.hash(flags, key), value));
    }

    static KeyPair of(AttributedValue stored) {
        KeyValue value = stored.value();
        return of(value.key(), value.value(), stored.attributes().flags(), value.time());
    }

    long index() {
        return ConsulIndex.of(written, hash);
    }

    /// Ignores the time, which is raised in the index of a blocking query.
    boolean hasIndex(long index) {
        return index != 0 && ConsulIndex.fingerprint(index) == ConsulIndex.fingerprint(hash);
    }

    KeyPair withoutValue() {
        return new KeyPair(key, new byte[0], flags, written, hash);
    }

    void write(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeNumberField("LockIndex", 0);
        json.writeStringField("Key", key);
        json.writeFieldName("Flags");
        json.writeNumber(Long.toUnsignedString(flags));
        JsonBytes.writeBytes(json, "Value", value);
        json.writeNumberField("CreateIndex", index());
        json.writeNumberField("ModifyIndex", index());
        json.writeEndObject();
    }
}
