package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.text.Utf8;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A record that was read from a node.
@NullMarked
public final class ReceivedRecord extends WrappedResult<Contents.OfReceivedRecord> {

    ReceivedRecord(Contents.OfReceivedRecord content) {
        super(content);
    }

    public RecordId id() {
        return content.id();
    }

    /// May be empty.
    public String topic() {
        return content.topic();
    }

    /// The array is not copied, so do not change it.
    public byte[] payload() {
        return content.payload();
    }

    /// When the record was broadcast, according to the clock of its origin.
    public Instant time() {
        return content.time();
    }

    /// The verified public key of the origin, for a reader that trusts only some keys. Empty for each other reader, and
    /// if the key is unknown.
    public String originKey() {
        return content.originKey();
    }

    /// The payload as text; empty if the payload is not valid UTF-8.
    public Optional<String> text() {
        return Utf8.decode(content.payload());
    }

    /// Compares the content of the payload, unlike a Java record.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ReceivedRecord that
                && id().equals(that.id())
                && topic().equals(that.topic())
                && time().equals(that.time())
                && originKey().equals(that.originKey())
                && Arrays.equals(payload(), that.payload());
    }

    @Override
    public int hashCode() {
        return id().hashCode();
    }

    @Override
    public String toString() {
        return content.id() + " (" + content.payload().length + " B)";
    }
}
