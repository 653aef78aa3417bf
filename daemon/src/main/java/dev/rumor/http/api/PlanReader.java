package dev.rumor.http.api;

import dev.rumor.client.DeployPlan;
import dev.rumor.client.RolloutPlan;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Reads the JSON of a plan. Both functions throw an [IllegalArgumentException] for the user.
@NullMarked
public record PlanReader(Function<byte[], RolloutPlan> rollout, Function<byte[], DeployPlan> deployment) {}
