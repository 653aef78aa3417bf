package dev.rumor.protocol;

/// How many members must have stored a record before a client continues.
///
/// @param count the number of members for [Kind#COUNT], including the origin; 0 otherwise
public record Quorum(Kind kind, int count) {

    public enum Kind {
        COUNT,
        MAJORITY,
        ALL
    }

    /// The origin alone.
    public static final Quorum ONE = new Quorum(Kind.COUNT, 1);

    public static final Quorum MAJORITY = new Quorum(Kind.MAJORITY, 0);

    /// All active members, and the joining ones that can store the record.
    public static final Quorum ALL = new Quorum(Kind.ALL, 0);

    public Quorum {
        if (kind == Kind.COUNT ? count < 1 : count != 0) {
            throw new IllegalArgumentException("invalid quorum: " + kind + " " + count);
        }
    }

    public static Quorum of(int count) {
        return new Quorum(Kind.COUNT, count);
    }

    /// The number of members that this quorum needs in a cluster with this many active members.
    public int size(int activeMembers) {
        return switch (kind) {
            case COUNT -> count;
            case MAJORITY -> activeMembers / 2 + 1;
            case ALL -> activeMembers;
        };
    }

    // The generated methods of records are linked at their first call, which delays the start of a process.

    @Override
    public boolean equals(Object other) {
        return other instanceof Quorum that && kind == that.kind && count == that.count;
    }

    @Override
    public int hashCode() {
        return 31 * kind.ordinal() + count;
    }
}
