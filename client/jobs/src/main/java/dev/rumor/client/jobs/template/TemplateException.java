package dev.rumor.client.jobs.template;

import org.jspecify.annotations.NullMarked;

/// A template cannot be rendered. The message can quote the template and its data, and so can contain secrets.
@NullMarked
public final class TemplateException extends Exception {

    private static final long serialVersionUID = 1;

    private final String place;
    private final boolean isLimit;

    TemplateException(String name, int line, String cause) {
        this(name, line, cause, false);
    }

    TemplateException(String name, int line, String cause, boolean isLimit) {
        this(name + ", line " + line, cause, isLimit);
    }

    private TemplateException(String place, String cause, boolean isLimit) {
        super(place + ": " + cause);
        this.place = place;
        this.isLimit = isLimit;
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
