package dev.rumor.protocol.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ComparisonTest {

    private final Comparison comparison = new Comparison();

    @Test
    void each_question_has_its_own_pause() {
        comparison.memberListSent(0, 10);
        comparison.ownLogRequested(0, 20);
        assertThat(comparison.maySendMemberList(9)).isFalse();
        assertThat(comparison.maySendMemberList(10)).isTrue();
        assertThat(comparison.mayRequestOwnLog(19)).isFalse();
        assertThat(comparison.mayRequestOwnLog(20)).isTrue();
    }

    @Test
    void the_same_difference_is_known_for_a_limited_time() {
        comparison.differenceExamined(7, 0);
        assertThat(comparison.isDifferenceKnown(7, 1)).isTrue();
        assertThat(comparison.isDifferenceKnown(8, 1)).isFalse();
        assertThat(comparison.isDifferenceKnown(7, Duration.ofMinutes(1).toNanos()))
                .isFalse();
    }

    @Test
    void only_the_first_vector_names_missed_records() {
        comparison.restarted(true);
        assertThat(comparison.vectorArrived()).isTrue();
        assertThat(comparison.vectorArrived()).isFalse();
    }
}
