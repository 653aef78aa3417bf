package dev.rumor.api;

import dev.rumor.client.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// The failure of a request. The code is set where the failure arises, and the message is a sentence for the user.
public final class NodeException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final ErrorCode code;
    private final int index;
    private final @Nullable String currentId;
    private final boolean isKeyBusy;

    private NodeException(ErrorCode code, String message, int index, @Nullable String currentId, boolean isKeyBusy) {
        super(message, null, false, false);
        this.code = code;
        this.index = index;
        this.currentId = currentId;
        this.isKeyBusy = isKeyBusy;
    }

    public NodeException(ErrorCode code, String message) {
        this(code, message, 0, null, false);
    }

    /// @param index see [#index]
    public NodeException(ErrorCode code, String message, int index) {
        this(code, message, index, null, false);
    }

    /// @param currentId null if the key has no value
    public static NodeException conditionFailed(String message, @Nullable String currentId) {
        return new NodeException(ErrorCode.CONDITION_FAILED, message, 0, currentId, false);
    }

    /// A condition has failed because another write of the key is unfinished.
    public static NodeException keyBusy(String message) {
        return new NodeException(ErrorCode.CONDITION_FAILED, message, 0, null, true);
    }

    /// Returns the failure with which a future of a [Session] has completed. Any other exception is a bug, after
    /// which the outcome of the request is unknown.
    public static NodeException of(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof NodeException known
                ? known
                : new NodeException(ErrorCode.OUTCOME_UNKNOWN, "internal error: " + cause);
    }

    public ErrorCode code() {
        return code;
    }

    /// The record of a broadcast, or the change of a write, that has caused the failure. The first has index 0.
    public int index() {
        return index;
    }

    /// After a failed condition: the id of the value that the key has.
    public Optional<String> currentId() {
        return Optional.ofNullable(currentId);
    }

    /// After a failed condition: whether [#currentId] is unknown, see [#keyBusy].
    public boolean isKeyBusy() {
        return isKeyBusy;
    }

    /// The node cannot answer, because it has never had the keys and the members of its cluster.
    public static NodeException notSynchronised() {
        return new NodeException(
                ErrorCode.NOT_READY,
                "the node is not ready: it has not synchronised with its cluster yet; check its --seeds and its log,"
                        + " or start it with --first if it is the first node of a new cluster");
    }
}
