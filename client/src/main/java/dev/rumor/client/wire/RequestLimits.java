package dev.rumor.client.wire;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The limits of requests that both the client and the node know.
@NullMarked
public final class RequestLimits {

    /// The longest time for which a node waits for the answers of the members.
    public static final Duration MAX_WAIT = Duration.ofSeconds(5);

    /// The longest user name that a connection can state.
    public static final int MAX_USER_CHARACTERS = 256;

    /// The protocol has no field for a script, and the node answers its other front ends in the same words.
    public static final String NO_SCRIPTS = "a request cannot register a script check: put it into a file in"
            + " --services-dir, and start the daemon with --check-scripts";

    private RequestLimits() {}
}
