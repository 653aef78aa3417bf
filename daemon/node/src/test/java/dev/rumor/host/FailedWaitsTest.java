package dev.rumor.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.host.FailedWaits.Kind;
import dev.rumor.proto.client.v2.HandlingReply;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailedWaitsTest {

    private long now;
    private final FailedWaits waits = new FailedWaits(() -> now);

    @Test
    void aWaitThatContinuesDuringTurnsAndSucceedsIsNoFailure() {
        begin("ci", "web/a").accept(results(State.RESTARTING, State.WAITING));
        Consumer<List<ConsumerResult>> second = begin("ci", "web/a");
        assertThat(countLater()).isZero();
        second.accept(results(State.HANDLED, State.RESTARTING));
        begin("ci", "web/a").accept(results(State.HANDLED, State.HANDLED));
        assertThat(countLater()).isZero();
    }

    @Test
    void aWaitThatContinuesAndFailsCountsOnce() {
        begin("ci", "web/a").accept(results(State.RESTARTING, State.WAITING));
        begin("ci", "web/a").accept(results(State.RESTARTING, State.FAILED));
        assertThat(waits.count(Kind.JOBS)).isOne();
        assertThat(countLater()).isOne();
    }

    @Test
    void aWaitThatEndsDuringTurnsCountsUnlessTheSameRequestFollowsInTime() {
        begin("ci", "web/a").accept(results(State.RESTARTING));
        begin("ci", "web/b").accept(results(State.HANDLED));
        begin("other", "web/a").accept(results(State.HANDLED));
        assertThat(waits.count(Kind.JOBS)).isZero();
        now += FailedWaits.CONTINUATION_TIME.toNanos();
        begin("ci", "web/a").accept(results(State.HANDLED));
        assertThat(waits.count(Kind.JOBS)).isOne();
    }

    @Test
    void oneRequestContinuesOnlyOneOfTwoEqualWaits() {
        List.of(begin("ci", "web/a"), begin("ci", "web/a")).forEach(each -> each.accept(results(State.RESTARTING)));
        begin("ci", "web/a").accept(results(State.HANDLED));
        assertThat(countLater()).isOne();
    }

    @Test
    void theOldestOfTooManyUndecidedWaitsCountsAtOnce() {
        for (int k = 0; k <= FailedWaits.MAX_UNDECIDED; k++) {
            begin("ci", "web/" + k).accept(results(State.RESTARTING));
        }
        assertThat(waits.count(Kind.JOBS)).isOne();
        assertThat(countLater()).isEqualTo(FailedWaits.MAX_UNDECIDED + 1);
    }

    @Test
    void aWaitThatTheStopOfTheDaemonEndsIsNoFailure() {
        begin("ci", "web/a")
                .accept(List.of(Wrapping.wrap(
                        ConsumerResult.class,
                        HandlingReply.Result.newBuilder().setCutShort(true).build())));
        waits.consumersAnswered(List.of(Wrapping.wrap(
                ConsumerResult.class,
                HandlingReply.Result.newBuilder().setCutShort(true).build())));
        assertThat(countLater()).isZero();
        assertThat(waits.count(Kind.CONSUMERS)).isZero();
    }

    private Consumer<List<ConsumerResult>> begin(String client, String key) {
        return waits.awaitingJobs(client, List.of(key), Optional.empty(), _ -> {});
    }

    private long countLater() {
        now += FailedWaits.CONTINUATION_TIME.toNanos();
        return waits.count(Kind.JOBS);
    }

    private static List<ConsumerResult> results(State... states) {
        return Stream.of(states)
                .map(state -> ConsumerResults.result("n1", "web", state, state.label()))
                .toList();
    }
}
