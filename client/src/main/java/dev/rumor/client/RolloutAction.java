package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.RolloutInfo;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A request with which a client has changed a rollout after its start.
@NullMarked
public final class RolloutAction extends WrappedResult<RolloutInfo.Action> {

    public enum Kind implements Labelled {
        APPROVE,
        PROMOTE,
        ABORT,
        RESUME,
        UNDO
    }

    private final Kind kind;

    private RolloutAction(Kind kind, RolloutInfo.Action content) {
        super(content);
        this.kind = kind;
    }

    /// Empty for an action of a later release.
    static Stream<RolloutAction> of(RolloutInfo.Action message) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.label().equals(message.getAction()))
                .map(kind -> new RolloutAction(kind, message));
    }

    public Kind kind() {
        return kind;
    }

    /// Empty if it is not known.
    public Optional<Author> author() {
        return content.hasAuthor()
                ? Optional.of(new Author(content.getAuthor(), content.getVerified()))
                : Optional.empty();
    }

    /// From the clock of the member that has accepted the request.
    public Instant time() {
        return Instant.ofEpochMilli(content.getTimeMs());
    }

    @Override
    public String toString() {
        return kind.label() + author().map(each -> " by " + each).orElse("");
    }
}
