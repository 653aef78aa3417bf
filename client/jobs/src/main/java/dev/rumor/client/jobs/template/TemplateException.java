package dev.rumor.client.jobs.template;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A template cannot be rendered. The message can quote the template and its data, and so can contain secrets.
@NullMarked
public final class TemplateException extends Exception {

    private static final long serialVersionUID = 1;

    private final String place;

    TemplateException(String name, int line, String cause) {
        this(name + ", line " + line, cause, null);
    }

    TemplateException(String name, int line, Throwable cause) {
        this(name + ", line " + line, String.valueOf(cause.getMessage()), cause);
    }

    private TemplateException(String place, String problem, @Nullable Throwable cause) {
        super(place + ": " + problem, cause);
        this.place = place;
    }

    /// Describes the cause without a value.
    ///
    /// @param source the template, which can have computed a missing name from a value unless it contains the name
    public Optional<String> summary(String source) {
        if (getCause() instanceof MissingValue missing && source.contains(missing.name)) {
            return Optional.of(missing.summary);
        }
        return getCause() instanceof UnusableValue unusable ? Optional.of(unusable.problem) : Optional.empty();
    }

    /// Whether the message quotes neither the template nor its data.
    public boolean quotesNothing() {
        return getCause() instanceof LimitExceeded
                || getCause() instanceof UnusableValue unusable && unusable.problem.equals(unusable.getMessage());
    }

    /// Returns the name of the template and the line, without any data.
    public String place() {
        return place;
    }
}
