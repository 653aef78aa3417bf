package dev.rumor.keys.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MajorityContactTest {

    private static final Origin WRITER = new Origin("n1", 1);

    private final List<Runnable> timers = new ArrayList<>();
    private boolean reachesMajority;
    private boolean isAlone;
    private long known;
    private long applied;

    private final MajorityContact contact = new MajorityContact(
            () -> reachesMajority, () -> isAlone, () -> Map.of(WRITER, known), _ -> applied, timers::add);

    private void setMajority(boolean isReached) {
        reachesMajority = isReached;
        contact.update();
    }

    private boolean isCurrentAfterRound() {
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
        return contact.isCurrent();
    }

    @Test
    void aLoneNodeIsCurrentAtOnce() {
        isAlone = true;
        setMajority(true);
        assertThat(contact.isCurrent()).isTrue();
    }

    @Test
    void aNodeThatHasMetNobodyIsNotCurrent() {
        assertThat(isCurrentAfterRound()).isFalse();
        assertThat(contact.refusal()).hasMessageContainingAll("nothing was written", "cannot reach a majority");
        assertThat(contact.isCutOffFor(Duration.ZERO)).isTrue();
        assertThat(contact.isCutOffFor(Duration.ofDays(1))).isFalse();
    }

    @Test
    void aReturningNodeFirstAppliesTheRecordsThatItIsOffered() {
        setMajority(true);
        assertThat(contact.isCurrent()).as("before the offers").isFalse();
        known = 7;
        assertThat(isCurrentAfterRound()).isFalse();
        assertThat(isCurrentAfterRound()).isFalse();
        assertThat(contact.refusal()).hasMessageContaining("still catching up");
        assertThat(contact.isCutOffFor(Duration.ZERO)).isFalse();
        applied = 7;
        assertThat(isCurrentAfterRound()).isTrue();
    }

    @Test
    void newRecordsDoNotKeepABusyNodeFromBeingCurrent() {
        setMajority(true);
        known = 7;
        assertThat(isCurrentAfterRound()).isFalse();
        applied = 7;
        known = 9;
        assertThat(isCurrentAfterRound()).isTrue();
    }

    @Test
    void aRecordThatNoPeerOffersAnyMoreIsNotAwaited() {
        setMajority(true);
        known = 7;
        isCurrentAfterRound();
        known = 0;
        isCurrentAfterRound();
        assertThat(isCurrentAfterRound()).isTrue();
    }

    @Test
    void aShortLossOfTheMajorityNeedsANewRound() {
        setMajority(true);
        assertThat(isCurrentAfterRound()).isTrue();
        setMajority(false);
        setMajority(true);
        assertThat(contact.isCurrent()).isFalse();

        setMajority(false);
        assertThat(isCurrentAfterRound()).as("the round of the lost majority").isFalse();
    }
}
