package dev.rumor.client;

import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.ValueRefusal;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A request failed, or its result is unknown. Applications can show the message to their users. It can quote
/// other hosts, so its control characters are escaped.
public final class RumorException extends RuntimeException {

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
    private final ErrorCode code;
    private final int recordIndex;
    private final boolean temporary;
    private @Nullable ValueRefusal refusal;

    private RumorException(
            Kind kind, ErrorCode code, String message, int recordIndex, boolean temporary, Throwable cause) {
        super(message == null ? null : TerminalText.escape(message), cause);
        this.kind = kind;
        this.code = code;
        this.recordIndex = recordIndex;
        this.temporary = temporary;
    }

    /// A failure after which the effect of the request is unknown.
    public static RumorException failed(String message) {
        return of(ErrorCode.OUTCOME_UNKNOWN, message);
    }

    public static RumorException of(ErrorCode code, String message) {
        return refused(code, message, 0, false);
    }

    /// @param recordIndex as for [#recordIndex]
    /// @param temporary as for [#isTemporary]
    static RumorException refused(ErrorCode code, String message, int recordIndex, boolean temporary) {
        Kind kind = code == ErrorCode.CONDITION_FAILED ? Kind.CONDITION_FAILED : Kind.FAILED;
        return new RumorException(kind, code, message, recordIndex, temporary, null);
    }

    /// @param code [ErrorCode#UNREACHABLE] only if no request was sent
    static RumorException unreachable(ErrorCode code, String message, Throwable cause) {
        return new RumorException(Kind.UNREACHABLE, code, message, 0, true, cause);
    }

    /// @param code [ErrorCode#UNREACHABLE] only if no request was sent
    static RumorException timedOut(ErrorCode code, Address address, Duration timeout) {
        String message = "no answer from " + address + " within " + Quantity.format(timeout);
        return new RumorException(Kind.TIMED_OUT, code, message, 0, true, null);
    }

    /// The change is stored, or may be, so the application must not repeat it.
    static RumorException waitNotReached(String message) {
        return new RumorException(Kind.TIMED_OUT, ErrorCode.OUTCOME_UNKNOWN, message, 0, false, null);
    }

    /// This failure for a connection that has carried no request of the application.
    RumorException withoutEffect() {
        return code == ErrorCode.OUTCOME_UNKNOWN
                ? new RumorException(kind, ErrorCode.UNREACHABLE, getMessage(), 0, temporary, getCause())
                : this;
    }

    /// The same failure, with a second message for [#messageHiding] this key.
    public RumorException quoting(String key, String messageWithoutValue) {
        RumorException failure = new RumorException(kind, code, getMessage(), recordIndex, temporary, getCause());
        failure.refusal = new ValueRefusal(key, TerminalText.escape(messageWithoutValue));
        return failure;
    }

    /// The message for a log that must not contain the values of some keys. If the node has refused a value, its own
    /// message can quote that value.
    public String messageHiding(Predicate<String> keys) {
        return refusal != null && keys.test(refusal.key()) ? refusal.textWithoutValue() : getMessage();
    }

    public Kind kind() {
        return kind;
    }

    /// The cause of the failure. It also shows whether the request may have had an effect.
    public ErrorCode code() {
        return code;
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
