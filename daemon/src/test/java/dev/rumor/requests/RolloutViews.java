package dev.rumor.requests;

import dev.rumor.client.RolloutReport;
import dev.rumor.client.security.Rights;
import dev.rumor.keys.history.KeyHistory;
import dev.rumor.state.Replica;
import java.util.List;

/// Lets the tests of other packages see rollouts as a client does.
public final class RolloutViews {

    private RolloutViews() {}

    public static List<RolloutReport> list(Replica replica) {
        return list(replica, Rights.ALL);
    }

    public static List<RolloutReport> list(Replica replica, Rights rights) {
        KeyHistory history = new KeyHistory(replica.history(), null, null, null);
        return replica.rollouts().list().stream()
                .map(each -> new RolloutView(each, rights, history)
                        .report(replica.rollouts().steps(each.id())))
                .toList();
    }
}
