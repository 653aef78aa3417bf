package dev.rumor.client.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StreamLeaseTest {

    /// The monotonic clock can be negative.
    private long monotonic = -50_000;

    private long wall = 1_700_000_000_000L;
    private final ProcessClock clock = new ProcessClock(() -> monotonic, () -> wall);
    private final StreamLease lease = new StreamLease(clock::millis);

    private void grant() {
        lease.answered(OptionalLong.of(clock.millis() + 6_000));
    }

    private void pass(long millis) {
        monotonic += millis;
        wall += millis;
    }

    @Test
    void aLeaseLastsFromItsGrantToItsTime() {
        assertThat(lease.isValid()).isFalse();
        grant();
        pass(5_999);
        assertThat(lease.isValid()).isTrue();
        pass(1);
        assertThat(lease.isValid()).isFalse();
    }

    @Test
    void neitherARefusalNorAnOlderGrantShortensIt() {
        grant();
        lease.answered(OptionalLong.empty());
        lease.answered(OptionalLong.of(clock.millis() - 1));
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void theEndOfTheStreamIsFinal() {
        grant();
        lease.end();
        grant();
        assertThat(lease.isValid()).isFalse();
    }

    @Test
    void theTimeOfASuspendedHostCounts() {
        grant();
        wall += 6_000;
        assertThat(lease.isValid()).isFalse();
        grant();
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void aWallClockThatIsSetBackProlongsNothing() {
        grant();
        wall -= 3_600_000;
        pass(3_000);
        assertThat(lease.isValid()).isTrue();
        wall += 3_000;
        assertThat(lease.isValid()).isFalse();
        wall -= 3_000;
        assertThat(lease.isValid()).isFalse();
    }

    @Test
    void clocksThatTickInTurnDoNotShortenIt() {
        grant();
        for (int k = 0; k < 5_999; k++) {
            wall++;
            assertThat(lease.isValid()).isTrue();
            monotonic++;
            assertThat(lease.isValid()).isTrue();
        }
    }
}
