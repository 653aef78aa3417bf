package dev.rumor.state.rollout;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.usage.Use;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A rollout that a client requests.
///
/// @param stages each is a count such as `3`, a percentage such as `10%`, `tag:TAG`, or `all`
/// @param tolerated how many selected members may be silent
/// @param attributes the author and the message
/// @param uses by the name of each member that has answered, in the order of the changes
/// @param services their members are the users, and only their checks are gates; may be empty
/// @param deployment null for a rollout that also completes without a test
@NullMarked
public record RolloutRequest(
        List<Draft> changes,
        List<String> stages,
        Duration soak,
        int tolerated,
        Attributes attributes,
        Map<String, List<Use>> uses,
        List<String> services,
        @Nullable Deployment deployment) {

    /// @param deadline the time after the start at which the rollout is aborted; zero for the default
    /// @param approvals the indexes of the stages after which the rollout waits for an approval
    /// @param guardsOtherServices whether the services that the request does not name must keep working, see
    ///     [OtherServices]
    public record Deployment(
            boolean allowsUntested, Duration deadline, List<Integer> approvals, boolean guardsOtherServices) {}

    /// A request without knowledge of the users, in which all members count.
    public RolloutRequest(
            List<Draft> changes, List<String> stages, Duration soak, int tolerated, Attributes attributes) {
        this(changes, stages, soak, tolerated, attributes, Collections.emptyMap(), List.of(), null);
    }

    /// The request for the changes with these indexes.
    RolloutRequest only(List<Integer> indexes) {
        Map<String, List<Use>> kept = new TreeMap<>();
        uses.forEach(
                (member, all) -> kept.put(member, indexes.stream().map(all::get).toList()));
        return new RolloutRequest(
                indexes.stream().map(changes::get).toList(),
                stages,
                soak,
                tolerated,
                attributes,
                kept,
                services,
                deployment);
    }
}
