package dev.rumor.client;

import dev.rumor.client.text.Quantity;
import java.time.Duration;

/// The number of members that must store a record before a broadcast returns. This number includes the node that
/// receives the broadcast. If the set of active members changes during the wait, the new set applies.
///
/// @param members the number of members with [Quorum#COUNT], otherwise 0
/// @param within the time limit, 1 ms to 24 h; with [Quorum#LOCAL], 0
public record Wait(Quorum quorum, int members, Duration within) {

    public enum Quorum {
        /// Only the node that receives the broadcast.
        LOCAL,
        /// A fixed number of active members.
        COUNT,
        /// More than half of the active members.
        MAJORITY,
        /// All active members.
        ALL
    }

    /// The maximum number of members that a broadcast can wait for.
    public static final int MAX_MEMBERS = 65_536;

    private static final Duration MAX_WITHIN = Duration.ofHours(24);

    public Wait {
        Arguments.required(quorum, "quorum");
        Arguments.required(within, "within");
        if (quorum == Quorum.COUNT ? members < 1 || members > MAX_MEMBERS : members != 0) {
            throw new IllegalArgumentException(
                    "the number of members must be 1 to " + MAX_MEMBERS + ", not " + members);
        }
        boolean hasTime = within.toMillis() >= 1 && within.compareTo(MAX_WITHIN) <= 0;
        if (quorum == Quorum.LOCAL ? !within.isZero() : !hasTime) {
            throw new IllegalArgumentException("the time limit must be 1 ms to 24 h, not " + Quantity.format(within));
        }
    }

    public static Wait local() {
        return new Wait(Quorum.LOCAL, 0, Duration.ZERO);
    }

    /// @param members the number of members, including the node that receives the broadcast
    public static Wait members(int members, Duration within) {
        return new Wait(Quorum.COUNT, members, within);
    }

    public static Wait majority(Duration within) {
        return new Wait(Quorum.MAJORITY, 0, within);
    }

    public static Wait all(Duration within) {
        return new Wait(Quorum.ALL, 0, within);
    }

    /// Parses `local`, `majority`, `all` or a number of members.
    ///
    /// @throws IllegalArgumentException if the text or the time limit is invalid; the message is for users
    public static Wait parse(String quorum, Duration within) {
        Arguments.required(quorum, "quorum");
        return switch (quorum) {
            case "local" -> local();
            case "majority" -> majority(within);
            case "all" -> all(within);
            default -> members(parseCount(quorum), within);
        };
    }

    private static int parseCount(String text) {
        if (text.matches("[0-9]{1,9}")) {
            return Integer.parseInt(text);
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not valid: use local, majority, all or a number of members");
    }

    public boolean isLocal() {
        return quorum == Quorum.LOCAL;
    }
}
