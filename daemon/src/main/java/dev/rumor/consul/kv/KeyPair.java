package dev.rumor.consul.kv;

import dev.rumor.client.KeyValue;
import dev.rumor.consul.index.ContentHash;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.consul.syntax.JsonBytes;
import java.time.Instant;
import tools.jackson.core.JsonGenerator;

/// A key as Consul shows it.
///
/// @param hash of the content and not of the write, so an identical write wakes no client. The node must still
///     store such a write, because it can replace a value that this node has not received yet
record KeyPair(String key, byte[] value, long flags, Instant written, long hash) {

    static KeyPair of(String key, byte[] value, long flags, Instant written) {
        return new KeyPair(key, value, flags, written, ContentHash.add(ContentHash.add(flags, key), value));
    }

    static KeyPair of(KeyValue value) {
        return of(value.key(), value.value(), value.attributes().flags(), value.time());
    }

    KeyPair withoutValue() {
        return new KeyPair(key, new byte[0], flags, written, hash);
    }

    void write(JsonGenerator json, ContentVersion version) {
        json.writeStartObject();
        json.writeNumberProperty("LockIndex", 0);
        json.writeStringProperty("Key", key);
        json.writeName("Flags");
        json.writeNumber(Long.toUnsignedString(flags));
        JsonBytes.writeBytes(json, "Value", value);
        JsonBytes.writeIndexes(json, version);
        json.writeEndObject();
    }
}
