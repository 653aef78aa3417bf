package dev.rumor.client.jobs.template;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The only error that `default` and `is defined` accept. It has no stack trace, because it can occur for each
/// instance.
@NullMarked
final class MissingValue extends RuntimeException {

    private static final long serialVersionUID = 1;

    /// Null unless the value is a key.
    final @Nullable String key;

    MissingValue(String kind, @Nullable Object name) {
        this(kind, name, null);
    }

    private MissingValue(String kind, @Nullable Object name, @Nullable String key) {
        super(describe(kind + " " + Values.describe(name)), null, false, false);
        this.key = key;
    }

    static MissingValue ofKey(String key) {
        return new MissingValue("key", key, key);
    }

    private static String describe(String subject) {
        return "the " + subject + " does not exist" + JinjaHints.forUnknown(subject);
    }
}
