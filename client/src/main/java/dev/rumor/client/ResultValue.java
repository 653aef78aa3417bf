package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A public value that is compared by its content. Unlike a Java record, it can gain a field in a later release.
@NullMarked
abstract class ResultValue {

    abstract List<Object> content();

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ResultValue value
                && getClass() == value.getClass()
                && content().equals(value.content());
    }

    @Override
    public int hashCode() {
        return content().hashCode();
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + content();
    }
}
