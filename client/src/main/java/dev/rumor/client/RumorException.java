package dev.rumor.client;

import dev.rumor.client.text.Quantity;
import java.time.Duration;

/// A request failed, or its result is unknown. Applications can show the message to their users.
public final class RumorException extends RuntimeException implements Release01Client.ExceptionMethods {

    private static final long serialVersionUID = 1;

    public enum Kind {
        /// The node refused the request, or the request is invalid. Such a request has no effect.
        ///
        /// Also used if the client was closed or interrupted, or received an invalid reply. Then it is unknown
        /// whether pending requests had an effect.
        FAILED,
        /// The node cannot be reached, or the connection was lost. It is unknown whether pending requests had an
        /// effect.
        UNREACHABLE,
        /// The node did not answer in time. It is unknown whether pending requests had an effect.
        TIMED_OUT,
        /// A key does not have the expected value, so nothing was written.
        CONDITION_FAILED
    }

    private final Kind kind;
    private final int recordIndex;
    private final boolean temporary;

    private RumorException(Kind kind, String message, int recordIndex, boolean temporary, Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.recordIndex = recordIndex;
        this.temporary = temporary;
    }

    public static RumorException failed(String message) {
        return new RumorException(Kind.FAILED, message, 0, false, null);
    }

    /// @param recordIndex as for [#recordIndex]
    /// @param temporary as for [#isTemporary]
    static RumorException refused(String message, int recordIndex, boolean temporary) {
        return new RumorException(Kind.FAILED, message, recordIndex, temporary, null);
    }

    /// @param message contains the current value
    public static RumorException conditionFailed(String message) {
        return new RumorException(Kind.CONDITION_FAILED, message, 0, false, null);
    }

    static RumorException unreachable(String message, Throwable cause) {
        return new RumorException(Kind.UNREACHABLE, message, 0, true, cause);
    }

    static RumorException timedOut(Address address, Duration timeout) {
        String message = "no answer from " + address + " within " + Quantity.format(timeout);
        return new RumorException(Kind.TIMED_OUT, message, 0, true, null);
    }

    public Kind kind() {
        return kind;
    }

    /// For a refused broadcast, the index of the record that caused the refusal. The first record has index 0.
    public int recordIndex() {
        return recordIndex;
    }

    /// Whether the same request can succeed on another node, or later.
    boolean isTemporary() {
        return temporary;
    }
}
