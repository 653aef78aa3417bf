package dev.rumor.client.jobs.template;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The only error that `default` and `is defined` accept. It has no stack trace, because it can occur for each
/// instance.
@NullMarked
final class MissingValue extends RuntimeException {

    private static final long serialVersionUID = 1;

    MissingValue(String kind, @Nullable Object name) {
        this(kind + " " + Values.describe(name));
    }

    private MissingValue(String subject) {
        super("the " + subject + " does not exist" + JinjaHints.forUnknown(subject), null, false, false);
    }
}
