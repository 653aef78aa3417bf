package dev.rumor.protocol.links;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Context;
import org.junit.jupiter.api.Test;

class LinkTest {

    private static final long MILLI = 1_000_000;

    private final Link link = new Link(1, false, 0);

    @Test
    void the_silence_lasts_from_the_first_question_to_a_complete_message() {
        link.answerExpected(1);
        link.answerExpected(2);
        link.partArrived(3);
        assertThat(link.unansweredSince()).isEqualTo(1);
        link.messageArrived(4);
        assertThat(link.unansweredSince()).isEqualTo(Context.NEVER);
    }

    @Test
    void a_long_transfer_is_reported_at_intervals() {
        assertThat(link.partArrived(1_000 * MILLI)).isFalse();
        assertThat(link.partArrived(1_250 * MILLI)).isTrue();
        assertThat(link.partArrived(1_300 * MILLI)).isFalse();
        assertThat(link.partArrived(1_400 * MILLI)).isTrue();
    }

    @Test
    void an_additional_message_of_the_hub_does_not_move_its_period() {
        HubPeriod period = link.hubPeriod();
        assertThat(period.untilNext(5, 100)).isEqualTo(0);
        period.recordsArrived(1_000, 100);
        period.recordsArrived(1_020, 100);
        assertThat(period.untilNext(1_030, 100)).isEqualTo(70);
    }
}
