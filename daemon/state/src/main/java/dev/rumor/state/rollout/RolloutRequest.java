package dev.rumor.state.rollout;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A rollout that a client requests.
///
/// @param stages each is a count such as `3`, a percentage such as `10%`, `tag:TAG`, or `all`
/// @param tolerated how many selected members may be silent
/// @param attributes the author and the message
@NullMarked
public record RolloutRequest(
        List<Draft> changes, List<String> stages, Duration soak, int tolerated, Attributes attributes) {}
