package dev.rumor.state.rollout;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.SystemKeys;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A request with which a client has changed a rollout after its start.
@NullMarked
public record ClientAction(Kind kind, Optional<Attributes.Author> author) {

    /// The names are part of the format.
    public enum Kind {
        APPROVE,
        PROMOTE,
        ABORT,
        RESUME,
        UNDO,
        /// A later deployment has covered the keys of this failed rollout. Clients do not see it as an action.
        CORRECT
    }

    /// Reads an entry of a rollout. Empty for the plan, and for the steps that members take by themselves.
    public static Optional<ClientAction> of(String key, byte[] value, Attributes attributes) {
        String id = RolloutKeys.idOf(key);
        if (key.equals(RolloutKeys.end(id, RolloutEnd.Cause.COMPLETED))) {
            return RolloutEnd.decode(value).explanation().promotion();
        } else if (key.equals(RolloutKeys.end(id, RolloutEnd.Cause.ABORTED))) {
            return Optional.of(new ClientAction(Kind.ABORT, attributes.author()));
        } else if (RolloutKeys.isApproval(key)) {
            return Optional.of(new ClientAction(Kind.APPROVE, attributes.author()));
        }
        return Stream.of(Kind.RESUME, Kind.UNDO)
                .filter(kind -> key.startsWith(SystemKeys.of(RolloutKeys.actions(id, kind))))
                .findFirst()
                .map(kind -> new ClientAction(kind, attributes.author()));
    }
}
