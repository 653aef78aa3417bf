package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.text.Utf8;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/// A value that was written to a key.
public final class KeyValue extends WrappedResult<Contents.OfKeyValue> {

    KeyValue(Contents.OfKeyValue content) {
        super(content);
    }

    public String key() {
        return content.key();
    }

    /// Null if the key was deleted; the array is not copied, so do not change it.
    public byte[] value() {
        return content.value();
    }

    /// Identifies the write, see [KeyChange#ifMatch].
    public RecordId id() {
        return content.id();
    }

    /// When the value was written, according to the clock of its origin.
    public Instant time() {
        return content.time();
    }

    /// When the value is deleted; empty if it does not expire.
    public Optional<Instant> expires() {
        return content.expires();
    }

    /// Whether the value is hidden while the node that wrote it is unreachable.
    public boolean whileUp() {
        return content.whileUp();
    }

    /// The flags, and whether a rollout has staged the value. They take no part in [#equals]. They are empty in the
    /// results of `history`, in the previous values of a deployment, and in the lost write of a conflict.
    public KeyAttributes attributes() {
        return content.attributes();
    }

    public boolean isDeleted() {
        return content.value() == null;
    }

    /// The value as text; empty if the key was deleted, or if the value is not valid UTF-8.
    public Optional<String> text() {
        return content.value() == null ? Optional.empty() : Utf8.decode(content.value());
    }

    /// Compares the content of the value, unlike the default method of a Java record.
    @Override
    public boolean equals(Object other) {
        return other instanceof KeyValue that
                && content.key().equals(that.key())
                && content.id().equals(that.id())
                && content.time().equals(that.time())
                && content.expires().equals(that.expires())
                && content.whileUp() == that.whileUp()
                && Arrays.equals(content.value(), that.value());
    }

    @Override
    public int hashCode() {
        return 31 * content.key().hashCode() + content.id().hashCode();
    }

    @Override
    public String toString() {
        return content.key()
                + (content.value() == null ? " deleted by " : " (" + content.value().length + " B) from ")
                + content.id();
    }
}
