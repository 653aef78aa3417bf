package dev.rumor.client.security;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The node has none of the keys that the tokens name. Unlike an expired certificate, this needs a new token.
@NullMarked
public final class UnknownNodeException extends IOException {

    private static final long serialVersionUID = 1;

    private static final int TIMEOUTS_FOR_NEW_TOKEN = 3;

    public UnknownNodeException(String message, Exception cause) {
        super(message, cause);
    }

    /// How long a client with this timeout tries again, so that its token can be replaced.
    public static Duration retryTime(Duration timeout) {
        return timeout.multipliedBy(TIMEOUTS_FOR_NEW_TOKEN);
    }
}
