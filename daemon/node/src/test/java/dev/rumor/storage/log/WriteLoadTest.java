package dev.rumor.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WriteLoadTest {

    private static final long STEP_NANOS = 10_000_000;

    private long now = Long.MAX_VALUE - 150 * STEP_NANOS;
    private final WriteLoad load = new WriteLoad(now);

    private void write(int bytesPerSecond, int seconds) {
        for (int k = 0; k < 100 * seconds; k++) {
            now += STEP_NANOS;
            load.appended(bytesPerSecond / 100, true, now);
            load.urgentRunStored(now);
        }
    }

    @Test
    void readsPauseOnlyWhileClientsWrite() {
        assertThat(load.pausesReads(now)).isFalse();

        write(500_000, 60);

        assertThat(load.pausesReads(now)).isTrue();
        assertThat(load.pausesReads(now + 20 * STEP_NANOS)).isFalse();
    }

    @Test
    void readsDoNotPauseDuringAFlood() {
        write(50_000_000, 60);

        assertThat(load.pausesReads(now)).isFalse();

        write(10_000, 2);

        assertThat(load.pausesReads(now)).isTrue();
    }
}
