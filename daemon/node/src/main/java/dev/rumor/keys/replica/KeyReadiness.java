package dev.rumor.keys.replica;

import dev.rumor.host.KeyMemory;
import dev.rumor.state.Replica;
import dev.rumor.state.cluster.Contact;
import org.jspecify.annotations.NullMarked;

/// Whether clients can use the keys. The event loop replaces the instance, so any thread sees consistent values.
///
/// @param wasReadable whether the map has been readable, even if the node has stopped since
/// @param problem why the node is too small, has lost keys or was refused; otherwise empty
/// @param isUnsynchronised whether the node has no such problem, but has not synchronised yet
/// @param knowsOwnWrites whether the node waits for its cluster, but accepts writes
/// @param outOfContactSince see [Contact#outOfContactSince]
@NullMarked
record KeyReadiness(
        boolean isReadable,
        boolean wasReadable,
        String problem,
        boolean isUnsynchronised,
        boolean knowsOwnWrites,
        long outOfContactSince) {

    static final KeyReadiness STARTING = new KeyReadiness(false, false, "", false, false, 0);

    private static final String LOST =
            "the node is not ready: its store has lost keys, and it waits for a member that has them;"
                    + " if there is none, stop the node and run 'rumor data accept-loss', or restore a backup";

    /// Whether the map can remain unreadable for a long time.
    boolean hasProblem() {
        return isUnsynchronised || !problem.isEmpty();
    }

    KeyReadiness next(Replica replica, boolean isReadableNow, boolean isEphemeral) {
        Contact contact = replica.contact();
        boolean isWaiting = replica.acceptsWrites() && !contact.isSynchronised();
        String reason = "";
        if (replica.phase().isTooSmall()) {
            reason = KeyMemory.describeProblem(replica.usage(), isEphemeral);
        } else if (contact.hasLostKeys()) {
            reason = LOST;
        }
        return new KeyReadiness(
                isReadableNow,
                isReadableNow || wasReadable,
                reason,
                isWaiting && reason.isEmpty(),
                isWaiting,
                contact.outOfContactSince());
    }
}
