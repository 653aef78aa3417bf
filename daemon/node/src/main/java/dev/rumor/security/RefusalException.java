package dev.rumor.security;

import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;

/// This node has refused the credentials of a connection that it has accepted.
@NullMarked
public final class RefusalException extends SSLException {

    private static final long serialVersionUID = 1;

    private final long process;

    RefusalException(String reason, long process) {
        super(reason);
        this.process = process;
    }

    /// The id that a client has stated, without any proof; 0 if it has stated none.
    public long process() {
        return process;
    }
}
