package dev.rumor.client.cli.template;

import org.jspecify.annotations.NullMarked;

/// A template cannot be rendered. The message can quote the template and its data, and so can contain secrets.
@NullMarked
public final class TemplateException extends Exception {

    private static final long serialVersionUID = 1;

    private final String place;

    TemplateException(String name, int line, String cause) {
        this(name + ", line " + line, cause);
    }

    private TemplateException(String place, String cause) {
        super(place + ": " + cause);
        this.place = place;
    }

    /// Returns the name of the template and the line, without any data.
    public String place() {
        return place;
    }
}
