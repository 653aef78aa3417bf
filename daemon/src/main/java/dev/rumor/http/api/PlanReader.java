package dev.rumor.http.api;

import dev.rumor.client.DeployPlan;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Reads the JSON of a plan. Both functions throw an [IllegalArgumentException] for the user.
///
/// @param rollout sets only the rollout and the services of its result
@NullMarked
public record PlanReader(Function<byte[], DeployPlan> rollout, Function<byte[], Deployment> deployment) {

    public record Deployment(DeployPlan plan, List<String> uncheckedSyntax) {}
}
