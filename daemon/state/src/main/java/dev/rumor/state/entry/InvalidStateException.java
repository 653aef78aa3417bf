package dev.rumor.state.entry;

/// Received bytes are not a valid [StateRecord] or [Snapshot].
public final class InvalidStateException extends Exception {

    private static final long serialVersionUID = 1;

    public InvalidStateException(String message) {
        super(message);
    }
}
