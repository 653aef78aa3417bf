package dev.rumor.rollouts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RumorException;
import dev.rumor.client.security.Rights;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/// The steps that the tests of this package share.
final class RolloutSteps {

    private record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    private RolloutSteps() {}

    static KeyChange set(String key, String value) {
        return KeyChange.set(key, value.getBytes(UTF_8));
    }

    /// A plan that stays in its first stage.
    static RolloutPlan plan(KeyChange... changes) {
        return RolloutPlan.of(List.of(changes)).stages("tag:canary,all").soak(Duration.ofHours(1));
    }

    static String text(Rumor node, String key) {
        return node.get(key).flatMap(KeyValue::text).orElse("none");
    }

    static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptionsInstanceOf(RumorException.class)
                .until(condition);
    }

    static void awaitText(Rumor node, String key, String expected) {
        until(() -> text(node, key).equals(expected));
    }

    static Session session(Rumor node, String rules) {
        Client client = new Client(new Rights("test", Rights.parseRules(List.of(rules.split(" ")))), true, "test");
        return AssembledNode.of(node).api().open(client, Duration.ofMinutes(1));
    }

    static void assertFails(CompletableFuture<?> request, ErrorCode code, String message) {
        NodeException failure =
                NodeException.of(request.handle((result, thrown) -> thrown).join());
        assertThat(failure.code()).as(failure.getMessage()).isEqualTo(code);
        assertThat(failure).hasMessageContaining(message);
    }
}
