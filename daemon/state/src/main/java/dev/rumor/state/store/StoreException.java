package dev.rumor.state.store;

import dev.rumor.state.entry.InvalidStateException;

/// A [RowStore] cannot be read or written. The message is for the user.
public final class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isDamage;

    public StoreException(String message, boolean isDamage) {
        super(message);
        this.isDamage = isDamage;
    }

    /// Whether stored bytes are wrong, so that a repetition cannot succeed.
    public boolean isDamage() {
        return isDamage;
    }

    public interface Decoding<T> {
        T run() throws InvalidStateException;
    }

    /// If a row has a valid checksum and cannot be decoded, a newer release has written it. It is not damaged.
    public static <T> T decode(Decoding<T> decoding) {
        try {
            return decoding.run();
        } catch (InvalidStateException e) {
            throw new StoreException("a row cannot be decoded: " + e.getMessage(), false);
        }
    }
}
