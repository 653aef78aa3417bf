package dev.rumor.state.entry;

/// How long a value exists if nobody replaces or deletes it.
///
/// @param isWhileUp whether the value is hidden while its writer is unreachable, and deleted when its writer
///     leaves the cluster
/// @param expiresMillis when the value is deleted, in milliseconds since 1970; [#NEVER] if it does not expire
public record Lifetime(boolean isWhileUp, long expiresMillis) {

    public static final long NEVER = Long.MAX_VALUE;

    public static final Lifetime PERMANENT = new Lifetime(false, NEVER);

    public static final Lifetime WHILE_UP = new Lifetime(true, NEVER);

    public static Lifetime until(long millis) {
        return new Lifetime(false, millis);
    }

    public boolean isPermanent() {
        return !isWhileUp && expiresMillis == NEVER;
    }
}
