package dev.rumor.services;

import static dev.rumor.client.CheckStatus.CRITICAL;
import static dev.rumor.client.CheckStatus.PASSING;
import static dev.rumor.services.ServiceClusterTest.assertFails;
import static dev.rumor.services.ServiceClusterTest.awaitStatuses;
import static dev.rumor.services.ServiceClusterTest.services;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.wire.entries.RegistrationCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member that has restarted with too little memory for its saved keys cannot write at all.
class UnstoredHealthTest {
    private final TestNodes nodes = new TestNodes();
    private Rumor other;

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        nodes.close();
    }

    private Rumor start(String capacity) throws IOException {
        return nodes.start(
                "sick",
                Map.of(
                        "ephemeral",
                        "false",
                        "data-dir",
                        directory.toString(),
                        "seeds",
                        TestNodes.address(other),
                        "key-capacity",
                        capacity));
    }

    private Rumor startTooSmall() throws IOException {
        Rumor node = start("64KiB");
        await().until(AssembledNode.of(node).api().services().local()::isLoaded);
        assertThat(services(node, "admin").current()).isEmpty();
        return node;
    }

    @Test
    void aMemberThatCannotWriteAnnouncesItsHealthAndStoresItLater() throws IOException {
        other = nodes.start("other");
        Rumor sick = start("64MiB");
        await().until(() ->
                nodes.all().stream().allMatch(each -> each.versions().cluster().equals("0.7")));
        for (String id : List.of("a", "b", "c", "d")) {
            sick.register(ServiceDefinition.of("web", 80)
                            .withId(id)
                            .withCheck(CheckDefinition.ttl(Duration.ofDays(1)).withId(id)))
                    .join();
            sick.set(id, new byte[200_000]).join();
        }
        awaitStatuses(other, "web", CRITICAL, CRITICAL, CRITICAL, CRITICAL);
        sick.close();

        sick = startTooSmall();
        report(sick, "a", "b", "c", "d");
        awaitStatuses(other, "web", PASSING, PASSING, PASSING, PASSING);
        assertFails(services(sick, "register db").maintenance("a", true, ""), ErrorCode.DENIED, "lacks the right");
        sick.updateCheck("b", CRITICAL, "no space").join();
        sick.maintenance("c", true, "new disk").join();
        assertThat(sick.deregister("d").join()).isTrue();
        assertThat(sick.deregister("d").join()).isFalse();
        awaitStatuses(other, "web", PASSING, CRITICAL, CRITICAL);
        assertThat(other.instances("web"))
                .flatMap(ServiceInstance::checks)
                .map(check -> check.output() + check.notes())
                .contains("no space", "new disk");

        sick.maintenance("", true, "").join();
        awaitStatuses(other, "web", CRITICAL, CRITICAL, CRITICAL);
        sick.close();

        sick = startTooSmall();
        assertThat(services(sick, "admin").local().join().checks())
                .filteredOn(CheckState::isMaintenance)
                .map(CheckState::serviceId)
                .containsExactly("", "c");
        report(sick, "a", "c");
        sick.maintenance("", false, "").join();
        awaitStatuses(other, "web", PASSING, CRITICAL, CRITICAL);
        sick.close();

        report(start("64MiB"), "a", "c");
        await().untilAsserted(() -> assertThat(storedChecks())
                .containsExactlyInAnyOrder("a PASSING", "b CRITICAL", "c PASSING", "_service_maintenance:c CRITICAL"));
    }

    private static void report(Rumor node, String... passing) {
        Stream.of(passing).forEach(id -> node.updateCheck(id, PASSING, "").join());
    }

    private Stream<String> storedChecks() {
        return AssembledNode.of(other).api().keys().map().listSystem(SystemKeys.OWNED).stream()
                .flatMap(entry -> RegistrationCodec.decode(entry.value(), _ -> Optional.empty()).states().stream())
                .map(check -> check.id() + " " + check.status());
    }
}
