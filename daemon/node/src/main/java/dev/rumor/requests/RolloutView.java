package dev.rumor.requests;

import dev.rumor.client.RolloutReport;
import dev.rumor.client.security.Rights;
import dev.rumor.keys.history.KeyHistory;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.wire.rollouts.RolloutEncoder;
import java.util.List;

/// Applies the rights of a client, and the purges of the history, to a rollout.
record RolloutView(RolloutProgress rollout, Rights rights, KeyHistory history) {

    boolean isVisible() {
        return rollout.values().stream().anyMatch(each -> mayGet(each) || maySet(each));
    }

    boolean mayControl() {
        return rollout.values().stream()
                .allMatch(each -> maySet(each) || rights.allows(Rights.Action.DEPLOY, each.key()));
    }

    /// Whether the client may also skip the safeguards of the rollout.
    boolean maySetAll() {
        return rollout.values().stream().allMatch(this::maySet);
    }

    private boolean mayGet(KeyEntry entry) {
        return rights.allows(Rights.Action.GET, entry.key());
    }

    private boolean maySet(KeyEntry entry) {
        return rights.allows(Rights.Action.SET, entry.key());
    }

    boolean hidesKeys() {
        return shown().size() < rollout.values().size();
    }

    /// @param steps the entries of the rollout, the oldest first
    RolloutReport report(List<KeyEntry> steps) {
        return new RolloutEncoder(rollout, shown(), rights).report(steps);
    }

    private List<KeyEntry> shown() {
        return rollout.values().stream()
                .filter(this::mayGet)
                .filter(each -> !rollout.phase().hasEnded() || !history.purges().covers(each))
                .toList();
    }
}
