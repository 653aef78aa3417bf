package dev.rumor.backup;

import dev.rumor.client.BackupSummary;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.shared.BackupContent;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.rollout.RolloutEnd;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds what a restore must report: the entries that end with the old cluster, and the grants and revocations.
final class EndedEntries implements BackupFile.Visitor {

    private final Set<String> openRollouts = new TreeSet<>();
    private final List<AccessStatement> statements = new ArrayList<>();
    private long whileUpValues;

    @Override
    public void statement(AccessStatement statement) {
        statements.add(statement);
    }

    List<AccessStatement> statements() {
        return statements;
    }

    /// The definition of a rollout precedes its end.
    @Override
    public void entry(KeyEntry entry) {
        if (BackupFormat.isRolloutDefinition(entry)) {
            openRollouts.add(RolloutKeys.idOf(entry.key()));
        } else if (!entry.isTombstone() && isEndOfRollout(entry.key())) {
            openRollouts.remove(RolloutKeys.idOf(entry.key()));
        } else if (!entry.isTombstone() && entry.lifetime().isWhileUp()) {
            whileUpValues++;
        }
    }

    static boolean isEndOfRollout(String key) {
        return RolloutKeys.contains(key)
                && Stream.of(RolloutEnd.Cause.values())
                        .anyMatch(cause -> key.equals(RolloutKeys.end(RolloutKeys.idOf(key), cause)));
    }

    List<String> openRollouts() {
        return List.copyOf(openRollouts);
    }

    BackupContent.Restored result(BackupSummary summary, String cluster) {
        return new BackupContent.Restored(summary, whileUpValues, openRollouts(), statements.size(), cluster);
    }
}
