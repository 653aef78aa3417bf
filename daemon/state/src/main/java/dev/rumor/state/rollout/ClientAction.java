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

    private static final String PROMOTED = "promoted";
    private static final String BY = " by ";
    private static final String UNVERIFIED = " (unverified)";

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
            return ofCompletion(RolloutEnd.decode(value).reason());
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

    /// The final write has the author of the start, so all releases name the promoting client only in the reason.
    private static Optional<ClientAction> ofCompletion(String reason) {
        if (!reason.startsWith(PROMOTED + BY)) {
            return reason.equals(PROMOTED)
                    ? Optional.of(new ClientAction(Kind.PROMOTE, Optional.empty()))
                    : Optional.empty();
        }
        String text = reason.substring((PROMOTED + BY).length());
        boolean isVerified = !text.endsWith(UNVERIFIED);
        String name = isVerified ? text : text.substring(0, text.length() - UNVERIFIED.length());
        return Optional.of(new ClientAction(Kind.PROMOTE, Optional.of(new Attributes.Author(name, isVerified))));
    }

    /// Nothing may follow the author, because [#ofCompletion] would take a stated name for a verified one.
    static String reasonOfPromotion(Attributes by) {
        return PROMOTED + byAuthor(by);
    }

    static String reasonOfAbort(Attributes by) {
        return "aborted" + byAuthor(by) + (by.message().isEmpty() ? "" : ": " + by.message());
    }

    private static String byAuthor(Attributes by) {
        return by.author()
                .map(each -> BY + each.name() + (each.isVerified() ? "" : UNVERIFIED))
                .orElse("");
    }
}
