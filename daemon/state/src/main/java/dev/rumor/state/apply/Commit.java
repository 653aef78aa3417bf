package dev.rumor.state.apply;

import dev.rumor.state.history.HistoryState;
import dev.rumor.state.map.UnsavedKeys;
import org.jspecify.annotations.NullMarked;

/// Everything that one transaction saves: the changed entries, their history, the position up to which the map has
/// applied each log, and the notes.
///
/// @param state the map and the new revisions
/// @param keys the keys that have changed since the previous commit
@NullMarked
public record Commit(HistoryState state, UnsavedKeys keys, Notes notes) {

    /// @param cluster the encoded notes about the cluster
    /// @param rollouts the encoded steps of this member in the rollouts
    /// @param areFinal whether the process has stopped while it showed staged values, and has not left them
    public record Notes(byte[] cluster, byte[] rollouts, boolean areFinal) {}

    /// @param problem empty unless the commit or the later cleanup has failed
    /// @param isShrinking whether the history needs further commits to reach its size
    public record Result(boolean isDurable, String problem, boolean isShrinking) {
        public static Result failed(String problem) {
            return new Result(false, problem, false);
        }
    }
}
