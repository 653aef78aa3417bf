package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.function.UnaryOperator;
import tools.jackson.databind.ObjectMapper;

/// Asks a daemon in a container for the members of its cluster.
final class Members {

    private Members() {}

    /// Waits until the daemon is connected to all others, and returns the names and times of joining. A daemon that
    /// has lost its data has joined again, even if it has the same name.
    ///
    /// @param rumor runs the program with these arguments, and returns its output
    static List<String> awaitConnected(int count, UnaryOperator<String> rumor) {
        await(count + " members")
                .ignoreExceptionsInstanceOf(Docker.CommandFailedException.class)
                .untilAsserted(() -> assertThat(rumor.apply("status"))
                        .containsPattern("members +%d, %d connected".formatted(count, count - 1)));
        return new ObjectMapper()
                .readTree(rumor.apply("members --json"))
                .valueStream()
                .map(member -> member.required("name").asString() + " since "
                        + member.required("joined").asString())
                .sorted()
                .toList();
    }
}
