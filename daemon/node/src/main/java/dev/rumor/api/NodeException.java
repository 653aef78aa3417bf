package dev.rumor.api;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.text.ShortList;
import dev.rumor.client.text.ValueRefusal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// The failure of a request. The code is set where the failure arises, and the message is a sentence for the user.
public final class NodeException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private static final String NOT_SYNCHRONISED =
            "the node is not ready: it has not synchronised with its cluster yet; check its --seeds and its log,"
                    + " or start it with --first if it is the first node of a new cluster";

    private static final int MAX_NAMED_SEEDS = 5;

    /// Why a failed condition has no current id.
    private enum Obstacle {
        NONE,
        WRITE,
        ROLLOUT
    }

    private final ErrorCode code;
    private final int index;
    private final @Nullable String currentId;
    private final Obstacle obstacle;
    private @Nullable ValueRefusal refusal;

    private NodeException(ErrorCode code, String message, int index, @Nullable String currentId, Obstacle obstacle) {
        super(message, null, false, false);
        this.code = code;
        this.index = index;
        this.currentId = currentId;
        this.obstacle = obstacle;
    }

    public NodeException(ErrorCode code, String message) {
        this(code, message, 0, null, Obstacle.NONE);
    }

    /// @param index see [#index]
    public NodeException(ErrorCode code, String message, int index) {
        this(code, message, index, null, Obstacle.NONE);
    }

    public static NodeException invalidValue(String message, int index, ValueRefusal refusal) {
        NodeException failure = new NodeException(ErrorCode.INVALID, message, index);
        failure.refusal = refusal;
        return failure;
    }

    public static NodeException stopped() {
        return new NodeException(ErrorCode.STOPPED, "the node has stopped");
    }

    /// @param currentId null if the key has no value
    public static NodeException conditionFailed(String message, @Nullable String currentId) {
        return new NodeException(ErrorCode.CONDITION_FAILED, message, 0, currentId, Obstacle.NONE);
    }

    /// A condition has failed because another write of the key is unfinished.
    public static NodeException keyBusy(String message) {
        return new NodeException(ErrorCode.CONDITION_FAILED, message, 0, null, Obstacle.WRITE);
    }

    /// A condition names a staged value.
    public static NodeException staged(String key, String rollout) {
        String message = "the key '" + key + "' is staged by the rollout " + rollout
                + ": wait for its end, abort it, or write without a condition";
        return new NodeException(ErrorCode.CONDITION_FAILED, message, 0, null, Obstacle.ROLLOUT);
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

    /// Adds to the message, and to that of [#valueRefusal].
    public NodeException extended(ErrorCode newCode, String before, String after) {
        NodeException failure = new NodeException(newCode, before + getMessage() + after, index);
        failure.refusal = valueRefusal()
                .map(each -> new ValueRefusal(each.key(), before + each.textWithoutValue() + after))
                .orElse(null);
        return failure;
    }

    /// Present if the message can quote the value of a key.
    public Optional<ValueRefusal> valueRefusal() {
        return Optional.ofNullable(refusal);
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

    /// After a failed condition: whether [#currentId] is unknown, see [#keyBusy] and [#staged].
    public boolean isKeyBusy() {
        return obstacle != Obstacle.NONE;
    }

    /// After a failed condition: whether reading the key and writing again fails too, until a rollout has ended.
    public boolean isStaged() {
        return obstacle == Obstacle.ROLLOUT;
    }

    /// The node cannot answer, because it has never had the keys and the members of its cluster.
    /// @param silentSeeds the seeds that have not answered
    public static NodeException notSynchronised(List<String> silentSeeds) {
        if (silentSeeds.isEmpty()) {
            return notSynchronised();
        }
        return new NodeException(
                ErrorCode.NOT_READY,
                "the node is not ready: it has not synchronised with its cluster yet, and has no answer from "
                        + ShortList.first(MAX_NAMED_SEEDS, silentSeeds)
                        + "; start these seeds or remove them from --seeds, or give --first to one node of a new"
                        + " cluster");
    }

    public static NodeException notSynchronised() {
        return new NodeException(ErrorCode.NOT_READY, NOT_SYNCHRONISED);
    }
}
