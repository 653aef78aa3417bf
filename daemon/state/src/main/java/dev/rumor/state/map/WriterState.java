package dev.rumor.state.map;

/// What a host knows about the node that writes an origin.
public enum WriterState {
    /// A member that some node can reach.
    REACHABLE,
    /// A member that was unreachable for some time. Its values with the lifetime [Lifetime#WHILE_UP] are hidden.
    UNREACHABLE,
    /// Not a member any more. Its values with the lifetime [Lifetime#WHILE_UP] are deleted. Some members may still
    /// lack some of its records.
    REMOVED,
    /// Not a member any more, and all members have received the same records of this origin.
    COMPLETE
}
