package dev.rumor.client.jobs.template;

import org.jspecify.annotations.NullMarked;

/// A template needs too much time or memory. The message quotes neither the template nor its data.
@NullMarked
final class LimitExceeded extends RuntimeException {

    private static final long serialVersionUID = 1;

    LimitExceeded(String message) {
        super(message);
    }
}
