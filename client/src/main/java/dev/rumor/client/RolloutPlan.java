package dev.rumor.client;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// New values, and the stages in which the members get them. The node checks the limits.
///
/// ```java
/// RolloutPlan.of(List.of(KeyChange.set("limits/rate", value))).stages("tag:canary,all").soak(Duration.ofMinutes(5));
/// ```
///
/// @param changes without a lifetime. A condition applies to the stable value at the start
/// @param soak for how long the gates of a member must hold
/// @param tolerated how many selected members may stay silent without pausing the rollout
/// @param message the reason for the change; may be empty
/// @param services their members are the users of the keys, and their checks are gates; empty to ask the members
@NullMarked
public record RolloutPlan(
        List<KeyChange> changes,
        List<RolloutStage> stages,
        Duration soak,
        int tolerated,
        String message,
        List<String> services) {

    public static final String DEFAULT_STAGES = "1,10%,all";
    public static final Duration DEFAULT_SOAK = Duration.ofMinutes(1);

    public RolloutPlan {
        changes = List.copyOf(Arguments.allRequired(changes, "changes"));
        stages = List.copyOf(Arguments.allRequired(stages, "stages"));
        Arguments.required(soak, "soak");
        Arguments.required(message, "message");
        services = List.copyOf(Arguments.allRequired(services, "services"));
    }

    /// A plan with the default stages and soak time, which tolerates no silent member.
    public static RolloutPlan of(List<KeyChange> changes) {
        return new RolloutPlan(changes, RolloutStage.parseList(DEFAULT_STAGES), DEFAULT_SOAK, 0, "", List.of());
    }

    public RolloutPlan changes(List<KeyChange> newChanges) {
        return new RolloutPlan(newChanges, stages, soak, tolerated, message, services);
    }

    public RolloutPlan stages(List<RolloutStage> newStages) {
        return new RolloutPlan(changes, newStages, soak, tolerated, message, services);
    }

    /// See [RolloutStage#parseList].
    public RolloutPlan stages(String text) {
        return stages(RolloutStage.parseList(text));
    }

    public RolloutPlan soak(Duration newSoak) {
        return new RolloutPlan(changes, stages, newSoak, tolerated, message, services);
    }

    public RolloutPlan tolerated(int silentMembers) {
        return new RolloutPlan(changes, stages, soak, silentMembers, message, services);
    }

    public RolloutPlan message(String newMessage) {
        return new RolloutPlan(changes, stages, soak, tolerated, newMessage, services);
    }

    public RolloutPlan services(List<String> names) {
        return new RolloutPlan(changes, stages, soak, tolerated, message, names);
    }
}
