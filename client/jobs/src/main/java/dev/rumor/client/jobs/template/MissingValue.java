package dev.rumor.client.jobs.template;

import org.jspecify.annotations.NullMarked;

/// The only error that `default` and `is defined` accept. It has no stack trace, because it can occur for each
/// instance.
@NullMarked
final class MissingValue extends RuntimeException {

    private static final long serialVersionUID = 1;

    final String name;
    final String summary;

    MissingValue(String kind, Object name) {
        super(describe(kind + " " + Values.describe(name)), null, false, false);
        this.name = name.toString();
        this.summary = kind.equals("key") ? "the key '" + name + "' is missing" : String.valueOf(getMessage());
    }

    private static String describe(String subject) {
        return "the " + subject + " does not exist" + JinjaHints.forUnknown(subject);
    }
}
