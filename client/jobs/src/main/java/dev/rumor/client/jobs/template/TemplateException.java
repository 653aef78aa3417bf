package dev.rumor.client.jobs.template;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A template cannot be rendered. The message can quote the template and its data, and so can contain secrets.
@NullMarked
public final class TemplateException extends Exception {

    private static final long serialVersionUID = 1;

    private final String place;
    private final boolean isLimit;
    private final @Nullable String missingKey;

    TemplateException(String name, int line, String cause) {
        this(name + ", line " + line, cause, false, null);
    }

    TemplateException(String name, int line, Throwable cause) {
        this(
                name + ", line " + line,
                String.valueOf(cause.getMessage()),
                cause instanceof LimitExceeded,
                cause instanceof MissingValue missing ? missing.key : null);
    }

    private TemplateException(String place, String cause, boolean isLimit, @Nullable String missingKey) {
        super(place + ": " + cause);
        this.place = place;
        this.isLimit = isLimit;
        this.missingKey = missingKey;
    }

    /// The name of the key whose absence is the cause. The template can have computed it from other values.
    public Optional<String> missingKey() {
        return Optional.ofNullable(missingKey);
    }

    /// Whether the message only names a limit of time or memory, and so quotes nothing.
    public boolean isLimit() {
        return isLimit;
    }

    /// Returns the name of the template and the line, without any data.
    public String place() {
        return place;
    }
}
