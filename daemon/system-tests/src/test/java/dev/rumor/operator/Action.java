package dev.rumor.operator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// The kinds of steps of an [Operator].
enum Action {
    SET,
    SET_BAD_VALUE,
    DEPLOY,
    DEPLOY_BAD_VALUE,
    DEPLOY_CONCURRENTLY,
    PRUNE,
    PRUNE_WITHOUT_SUBMODULE,
    RETRY,
    REVERT,
    REVERT_RETRIED_WRITE,
    REVERT_PREFIX,
    UNDO,
    BACKUP,
    RESTORE_PREFIX,
    RESTORE_DRILL,
    RESTORE_CLUSTER,
    REVOKE_RIGHT,
    BREAK_COMMAND,
    EDIT_FILE,
    DAMAGE_FILE,
    RESTART_DAEMON,
    RESTART_WATCHER;

    /// Returns rounds that have each action once, so that even a short run has all of them.
    static List<Action> shuffled(int count, Random random) {
        List<Action> actions = new ArrayList<>();
        while (actions.size() < count) {
            List<Action> round = new ArrayList<>(List.of(values()));
            Collections.shuffle(round, random);
            actions.addAll(round);
        }
        return actions.subList(0, count);
    }
}
