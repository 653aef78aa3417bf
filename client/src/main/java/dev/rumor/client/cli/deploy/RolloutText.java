package dev.rumor.client.cli.deploy;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.text.Quantity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Describes a rollout for people. The caller escapes the text for the terminal.
@NullMarked
final class RolloutText {

    static final int MAX_NAMES = 10;

    private RolloutText() {}

    static String result(RolloutStatus status) {
        return "rollout " + status.id() + " " + state(status) + hint(status);
    }

    /// Empty unless the rollout is paused.
    static String hint(RolloutStatus status) {
        String id = status.id();
        return status.state() == RolloutStatus.State.PAUSED
                ? "; see 'rumor rollout resume " + id + " --tolerate N' and 'rumor rollout abort " + id + "'"
                : "";
    }

    static String state(RolloutStatus status) {
        String label = status.state().label();
        String reason = status.reason();
        // The reason of an abort already begins with the state.
        return (reason + " ").startsWith(label + " ") ? reason : label + (reason.isEmpty() ? "" : ": " + reason);
    }

    static String stage(RolloutStatus status, int index) {
        return (index + 1) + " of " + status.stages().size() + " ("
                + status.stages().get(index) + ")";
    }

    static String author(RolloutStatus status) {
        if (status.author().isEmpty()) {
            return "unknown";
        }
        return status.author() + (status.isAuthorVerified() ? "" : " (unverified)");
    }

    static String keys(RolloutStatus status, int limit) {
        int count = status.changes().size() + status.hiddenKeys();
        List<String> shown =
                status.changes().stream().limit(limit).map(KeyChange::key).toList();
        return shown.isEmpty() ? InputKey.count(count) : list(shown, count);
    }

    static String names(List<RolloutStatus.Host> hosts) {
        List<String> shown =
                hosts.stream().limit(MAX_NAMES).map(RolloutStatus.Host::name).toList();
        return shown.isEmpty() ? "no further host" : list(shown, hosts.size());
    }

    private static String list(List<String> shown, int count) {
        int more = count - shown.size();
        return String.join(", ", shown) + (more == 0 ? "" : " and " + Quantity.number(more) + " more");
    }

    static Map<RolloutStatus.HostState, List<RolloutStatus.Host>> byState(List<RolloutStatus.Host> hosts) {
        return hosts.stream()
                .collect(Collectors.groupingBy(RolloutStatus.Host::state, TreeMap::new, Collectors.toList()));
    }
}
