package dev.rumor.protocol.origins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Run;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HybridClockTest {

    private static final long NOW = 1_800_000_000_000L;
    private static final long JUMP = Duration.ofDays(400).toMillis();

    private final HybridClock clock = new HybridClock();

    private static long millis(long timestamp) {
        return timestamp >> Run.CLOCK_COUNTER_BITS;
    }

    @Test
    void timestamps_contain_the_time_in_milliseconds() {
        assertThat(millis(clock.next(1, NOW))).isEqualTo(NOW);
    }

    @Test
    void each_record_has_a_timestamp_of_its_own() {
        long first = clock.next(1, NOW);
        assertThat(clock.next(100, NOW)).isEqualTo(first + 100);
    }

    @Test
    void a_record_is_later_than_all_records_that_the_node_had_received() {
        long received = NOW + 30_000 << Run.CLOCK_COUNTER_BITS;
        clock.advance(received, NOW);
        assertThat(clock.next(1, NOW)).isGreaterThan(received);
    }

    @Test
    void timestamps_increase_when_the_wall_clock_goes_back_a_little() {
        SplittableRandom random = new SplittableRandom(1);
        long last = 0;
        for (int k = 0; k < 10_000; k++) {
            int count = 1 + random.nextInt(5);
            long next = clock.next(count, NOW + random.nextInt(50_000));
            assertThat(next - count).isGreaterThanOrEqualTo(last);
            last = next;
        }
    }

    @Test
    void a_timestamp_of_a_wrong_clock_does_not_advance_this_clock() {
        clock.advance(NOW + JUMP << Run.CLOCK_COUNTER_BITS, NOW);
        clock.advance(Long.MAX_VALUE, NOW);
        assertThat(millis(clock.next(1, NOW))).isEqualTo(NOW);
    }

    @Test
    void a_clock_that_was_400_days_ahead_returns_to_the_correct_time() {
        assertThat(millis(clock.next(1, NOW + JUMP))).isEqualTo(NOW + JUMP);
        long corrected = clock.next(1, NOW);
        assertThat(millis(corrected)).isEqualTo(NOW);
        assertThat(clock.next(1, NOW)).isGreaterThan(corrected);
    }

    @Test
    void a_clock_that_was_400_days_ahead_is_correct_after_a_restart() {
        long stored = clock.next(1, NOW + JUMP);
        HybridClock restarted = new HybridClock();
        restarted.advance(stored, NOW);
        assertThat(millis(restarted.next(1, NOW))).isEqualTo(NOW);
    }

    @Test
    void timestamps_continue_to_increase_after_a_restart() {
        long stored = clock.next(50, NOW);
        HybridClock restarted = new HybridClock();
        restarted.advance(stored, NOW);
        assertThat(restarted.next(1, NOW)).isGreaterThan(stored);
    }
}
