package dev.rumor.protocol.origins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message.Commit;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CommitStateTest {

    private static final int CURRENT = 7;
    private static final int FORMER = 8;

    private final CommitState commits = new CommitState();
    private final ReceiptDemand demand = new ReceiptDemand(commits);

    private void commit(long number, int hash) {
        commits.storedByAll(number, new Position(number, 1), 3, hash, 1);
    }

    private static Commit announced(long number, int hash, boolean isComplete) {
        return new Commit(new Origin("a", 1), new Position(number, 1), 2, hash, isComplete);
    }

    @Test
    void a_commit_falls_only_when_the_log_is_divided() {
        commit(10, CURRENT);
        assertThat(commits.isAdvancedBy(9, CURRENT, CURRENT)).isFalse();
        assertThatThrownBy(() -> commit(9, CURRENT)).isInstanceOf(AssertionError.class);
        commits.truncated(5);
        assertThat(commits.upTo()).isEqualTo(5);
    }

    @Test
    void the_commit_of_other_members_counts_only_after_the_current_ones_have_confirmed_it() {
        commit(10, FORMER);
        assertThat(commits.upToFor(CURRENT)).isEqualTo(0);
        assertThat(commits.isAdvancedBy(10, CURRENT, CURRENT)).isTrue();
        commit(10, CURRENT);
        assertThat(commits.upToFor(CURRENT)).isEqualTo(10);
        assertThat(commits.isAdvancedBy(10, FORMER, CURRENT)).isFalse();
    }

    @Test
    void a_closed_log_can_be_trimmed_but_includes_no_member() {
        commit(5, CURRENT);
        commits.closed(10);
        assertThat(commits.upToFor(CURRENT)).isEqualTo(10);
        assertThat(commits.activeVersion()).isEqualTo(CommitState.OTHER_MEMBERS);
    }

    @Test
    void a_majority_grows_in_records_or_in_members() {
        assertThat(commits.storedByMajority(10, 2)).isTrue();
        assertThat(commits.storedByMajority(10, 2)).isFalse();
        assertThat(commits.storedByMajority(9, 5)).isFalse();
        assertThat(commits.storedByMajority(10, 3)).isTrue();
    }

    @Test
    void the_current_members_replace_a_higher_commit_without_the_small_ones() {
        commits.storedByAllButSmall(announced(10, FORMER, false), CURRENT);
        assertThat(commits.withoutSmallFor(CURRENT)).isEqualTo(0);
        commits.storedByAllButSmall(announced(5, CURRENT, false), CURRENT);
        assertThat(commits.withoutSmallFor(CURRENT)).isEqualTo(5);
    }

    @Test
    void the_oldest_and_the_newest_early_commit_of_each_kind_remain() {
        commits.announcedEarly(announced(50, 0, false));
        assertThat(commits.awaitsCommittedRecords()).isFalse();
        for (int number = 1; number <= 20; number++) {
            commits.announcedEarly(announced(number, CURRENT, true));
        }
        assertThat(commits.takeEarly()).extracting(each -> each.upTo().number()).containsExactly(50L, 1L, 20L);
        assertThat(commits.takeEarly()).isEmpty();
    }

    @Test
    void receipts_are_urgent_until_their_records_are_committed() {
        demand.becameUrgent(10, 0);
        commit(9, CURRENT);
        assertThat(demand.isRecentlyUrgent(1)).isTrue();
        assertThat(demand.isRecentlyUrgent(Duration.ofMinutes(1).toNanos())).isFalse();
        commit(10, CURRENT);
        assertThat(demand.isUrgent()).isFalse();
    }

    @Test
    void each_wait_ends_once() {
        demand.waitStarted();
        assertThat(demand.hasWaits()).isTrue();
        demand.waitEnded();
        assertThatThrownBy(demand::waitEnded).isInstanceOf(AssertionError.class);
    }
}
