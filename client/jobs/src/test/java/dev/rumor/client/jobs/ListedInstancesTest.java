package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.internal.Contents;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListedInstancesTest {

    private static final ServiceInstance UP = instance("a", 80, CheckStatus.PASSING);
    private static final ServiceInstance DOWN = instance("a", 80, CheckStatus.CRITICAL);

    private List<String> restarting = List.of("n1/a");
    private Map<String, Instance> listed;
    private final ListedInstances instances = new ListedInstances(() -> restarting, all -> listed = all);

    private static ServiceInstance instance(String id, int port, CheckStatus status) {
        CatalogMember member = new Contents.OfCatalogMember(
                        "n1", "n1~k3f9x2", "10.0.0.1", 7400, "", Map.of(), false, List.of(), Instant.EPOCH)
                .result();
        return new Contents.OfServiceInstance(
                        member, ServiceDefinition.of("web", port).withId(id), List.of(), status, Instant.EPOCH)
                .result();
    }

    private Map<String, Instance> update(ServiceInstance... all) {
        instances.update(List.of(all));
        return listed;
    }

    @Test
    void anInstanceStaysUnchangedDuringItsTurn() {
        Map<String, Instance> before = update(UP);

        assertThat(update(DOWN)).hasSize(1).isEqualTo(before);
        assertThat(update()).as("deregistered").isEqualTo(before);
    }

    @Test
    void anInstanceThatHasNotReturnedLeavesWithItsTurn() {
        update(UP);
        update(DOWN);
        restarting = List.of();

        instances.refresh();

        assertThat(listed).isEmpty();
    }

    @Test
    void otherChangesArriveDuringATurn() {
        update(UP, instance("b", 81, CheckStatus.PASSING));

        assertThat(update(DOWN, instance("b", 81, CheckStatus.CRITICAL), instance("c", 82, CheckStatus.PASSING)))
                .containsOnlyKeys("web/n1/a", "web/n1/c");
    }

    @Test
    void aTurnAddsAnInstanceOnlyAtTheStartOfTheJob() {
        assertThat(update(DOWN)).isEqualTo(Instance.healthy(List.of(UP)));

        restarting = List.of();
        update(DOWN);
        restarting = List.of("n1/a");
        assertThat(update(DOWN)).isEmpty();
    }

    @Test
    void aNewIdReplacesTheOldOneWhenTheTurnEnds() {
        update(UP);
        assertThat(update(instance("b", 80, CheckStatus.PASSING))).containsOnlyKeys("web/n1/a");

        restarting = List.of();
        instances.refresh();

        assertThat(listed).containsOnlyKeys("web/n1/b");
    }
}
