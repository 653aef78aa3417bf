package dev.rumor.client.internal;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A public result that reads its fields from its content: a message of the client protocol, which then needs no
/// decoder, or a record of [Contents]. Unlike a public record, it can gain fields.
@NullMarked
public abstract class WrappedResult<C> {

    protected final C content;

    protected WrappedResult(C content) {
        this.content = content;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WrappedResult<?> that && getClass() == that.getClass() && content.equals(that.content);
    }

    @Override
    public int hashCode() {
        return content.hashCode();
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + "[" + content.toString().strip().replace('\n', ' ') + "]";
    }
}
