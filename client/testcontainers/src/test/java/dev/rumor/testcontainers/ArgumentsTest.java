package dev.rumor.testcontainers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The errors that need no Docker engine.
class ArgumentsTest {

    private final RumorContainerCluster cluster = new RumorContainerCluster(2);

    @Test
    void theDefaultImageHasAVersion() {
        assertThat(RumorContainer.DEFAULT_IMAGE).matches("rumor:\\d+\\.\\d+\\.\\d+\\S*");
    }

    @ParameterizedTest
    @CsvSource({"' ', the name of the image is empty", "Rumor, Rumor is not a valid", "rumor:a b, a b is not a valid"})
    void anInvalidImageIsRefused(String image, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RumorContainer(image))
                .withMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 65})
    void anInvalidSizeIsRefused(int size) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RumorContainerCluster(size))
                .withMessage("a cluster must have 1 to 64 daemons, not " + size);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void anInvalidNumberIsRefused(int number) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.daemon(number))
                .withMessage("the number of a daemon must be 1 to 2, not " + number);
    }

    @Test
    void aPartitionNeedsTwoSides() {
        assertThatIllegalArgumentException().isThrownBy(cluster::partition).withMessageEndingWith("has 0 of 2");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.partition(cluster.daemon(1), cluster.daemon(2), cluster.daemon(1)))
                .withMessageEndingWith("has 2 of 2");
    }

    @Test
    void aDaemonOfAnotherClusterIsRefused() {
        RumorContainer other = new RumorContainerCluster(1).daemon(1);
        String message = "n1 is not in this cluster; use daemon(number)";
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.partition(other))
                .withMessage(message);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.stop(other))
                .withMessage(message);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.start(other))
                .withMessage(message);
    }

    @Test
    void faultsAndClientsNeedAStartedCluster() {
        RumorContainer n1 = cluster.daemon(1);
        String message = "the cluster is not started; call start() first";
        assertThatIllegalStateException()
                .isThrownBy(() -> cluster.partition(n1))
                .withMessage(message);
        assertThatIllegalStateException().isThrownBy(cluster::heal).withMessage(message);
        assertThatIllegalStateException().isThrownBy(() -> cluster.stop(n1)).withMessage(message);
        assertThatIllegalStateException().isThrownBy(() -> cluster.start(n1)).withMessage(message);
        assertThatIllegalStateException().isThrownBy(n1::client).withMessage("n1 is not running; start it first");
    }

    @Test
    void aDaemonOfAClusterCannotBeReused() {
        assertThatIllegalStateException()
                .isThrownBy(() -> cluster.withEachDaemon(each -> each.withReuse(true)))
                .withMessageContaining("n1 cannot be reused");
    }

    @Test
    void aTimeoutMustBePositive() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.daemon(1).withStartupTimeout(Duration.ZERO))
                .withMessageContaining("1 ms to 24 h");
    }

    @Test
    void aTimeoutNamesTheProblemAndTheSetting() {
        assertThatIllegalStateException()
                .isThrownBy(() -> Polling.await(Duration.ofMillis(1), () -> Optional.of("n1 is not connected to n2")))
                .withMessage("timed out after 1 ms: n1 is not connected to n2; withStartupTimeout sets this limit");
    }
}
