package dev.rumor.client.internal;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A public result that reads its fields from a message of the client protocol, and so needs no decoder.
@NullMarked
public abstract class WrappedResult<M extends Message> {

    protected final M message;

    protected WrappedResult(M message) {
        this.message = message;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WrappedResult<?> that && getClass() == that.getClass() && message.equals(that.message);
    }

    @Override
    public int hashCode() {
        return message.hashCode();
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + "["
                + TextFormat.printer().printToString(message).strip().replaceAll("\\s*\n\\s*", " ") + "]";
    }
}
