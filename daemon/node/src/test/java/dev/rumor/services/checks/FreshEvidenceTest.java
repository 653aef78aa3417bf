package dev.rumor.services.checks;

import static dev.rumor.client.CheckStatus.CRITICAL;
import static dev.rumor.client.CheckStatus.PASSING;
import static dev.rumor.services.ServiceClusterTest.awaitStatuses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.services.registry.NoticeItems;
import dev.rumor.wire.entries.CheckEvidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The tests change the saved evidence of a stopped node, instead of waiting or rebooting.
class FreshEvidenceTest {
    private static final Duration GRACE = Duration.ofSeconds(15);

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path directory;

    @BeforeEach
    void runOnce() throws IOException {
        Rumor node = start();
        node.register(ServiceDefinition.of("web", 80).withCheck(CheckDefinition.ttl(Duration.ofDays(1))))
                .join();
        node.register(ServiceDefinition.of("plain", 81)).join();
        node.updateCheck("service:web", PASSING, "").join();
        node.close();
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    /// With this timeout, a restart is short on any machine.
    private Rumor start() throws IOException {
        return nodes.start(
                "n", Map.of("ephemeral", "false", "data-dir", directory.toString(), "failure-timeout", "5m"));
    }

    private CheckEvidence saved() throws IOException {
        return CheckEvidence.decode(Files.readAllBytes(directory.resolve(EvidenceStore.FILE)));
    }

    @Test
    void aShortRestartKeepsTheStatusAndTheDeadline() throws IOException {
        CheckEvidence saved = saved();
        long key = NoticeItems.checkKey("service:web");
        long deadline = saved.deadlines().get(key) - Duration.ofHours(12).toMillis();
        Files.write(
                directory.resolve(EvidenceStore.FILE),
                new CheckEvidence(saved.bootId(), saved.runningMillis(), saved.notice(), Map.of(key, deadline))
                        .encode());

        Rumor node = start();
        assertThat(node.instances("web")).map(ServiceInstance::status).containsExactly(PASSING);
        node.close();
        assertThat(saved().deadlines().get(key))
                .isBetween(deadline, deadline + Duration.ofHours(1).toMillis());
    }

    @ParameterizedTest
    @ValueSource(strings = {"reboot", "long stop", "clock set back", "expired", "cut file", "empty file"})
    void withoutEvidenceACheckIsCriticalUntilItPasses(String cause) throws IOException {
        CheckEvidence saved = saved();
        long hour = Duration.ofHours(1).toMillis();
        byte[] bytes = new CheckEvidence(
                        cause.equals("reboot") ? "another" : saved.bootId(),
                        saved.runningMillis()
                                + Map.of("long stop", -hour, "clock set back", hour)
                                        .getOrDefault(cause, 0L),
                        saved.notice(),
                        cause.equals("expired") ? Map.of(NoticeItems.checkKey("service:web"), 1L) : saved.deadlines())
                .encode();
        int length = Map.of("cut file", bytes.length - 1, "empty file", 0).getOrDefault(cause, bytes.length);
        Files.write(directory.resolve(EvidenceStore.FILE), Arrays.copyOf(bytes, length));

        start().close(); // a further restart is no evidence either
        Rumor node = start();
        assertThat(node.instances("")).map(ServiceInstance::status).containsExactly(PASSING, CRITICAL);
        node.updateCheck("service:web", PASSING, "").join();
        awaitStatuses(node, "web", PASSING);
    }

    @Test
    void aCheckWithoutEvidenceIsStillAGateOfARollout() throws IOException {
        Files.delete(directory.resolve(EvidenceStore.FILE));
        Rumor node = start();
        awaitStatuses(node, "web", CRITICAL);
        node.startRollout(RolloutPlan.of(List.of(KeyChange.set("key", new byte[1])))
                        .soak(Duration.ofHours(1)))
                .join();
        await().until(() -> node.get("key").isPresent());

        node.updateCheck("service:web", CRITICAL, "bad value").join();

        await().untilAsserted(() -> assertThat(node.get("key")).isEmpty());
    }

    @Test
    void anUpgradeCountsAsARestart() {
        EvidenceStore store = new EvidenceStore(Optional.of(directory));
        assertThat(store.load(GRACE, OptionalLong.of(1_000), 16_000).notice()).isEqualTo(HealthNotice.NONE);
        assertThat(store.load(GRACE, OptionalLong.of(1_000), 16_001).notice()).isEqualTo(HealthNotice.UNCHECKED);
    }
}
