package dev.rumor.protocol.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.health.HealthNotice.Item;
import dev.rumor.protocol.health.HealthNotice.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthAnnouncerTest {
    private static final long SECOND = 1_000_000_000;
    private static final Item FAILED = new Item(1, State.CRITICAL, "refused");
    private static final Item PASSED = new Item(1, State.PASSING, "");

    private static HealthAnnouncer running() {
        HealthAnnouncer announcer = new HealthAnnouncer(HealthNotice.NONE, 0);
        announcer.allChecksRun(0);
        return announcer;
    }

    @Test
    void aStateThatIsStoredInTimeIsNeverAnnounced() {
        HealthAnnouncer announcer = running();
        announcer.set(FAILED, false, 0);
        assertThat(announcer.notice(1)).isEqualTo(HealthNotice.NONE);
        announcer.set(FAILED, true, 2);
        assertThat(announcer.alarm(2)).isEqualTo(HealthAnnouncer.NEVER);
        assertThat(announcer.notice(SECOND)).isEqualTo(HealthNotice.NONE);
    }

    @Test
    void anAnnouncedStateStaysCurrentUntilItsRecordHasSpread() {
        HealthAnnouncer announcer = running();
        announcer.set(FAILED, false, 0);
        assertThat(announcer.notice(announcer.alarm(0)).items()).containsExactly(FAILED);
        announcer.set(FAILED, true, 100 * SECOND);
        assertThat(announcer.notice(101 * SECOND).items()).containsExactly(FAILED);
        announcer.set(PASSED, true, 102 * SECOND);
        assertThat(announcer.notice(102 * SECOND).items()).containsExactly(PASSED);
        assertThat(announcer.notice(announcer.alarm(102 * SECOND))).isEqualTo(HealthNotice.NONE);
    }

    @Test
    void withoutACompleteMapOnlyTheRunningChecksPass() {
        HealthAnnouncer announcer = new HealthAnnouncer(HealthNotice.NONE, 0);
        announcer.mayLackChecks();
        announcer.set(PASSED, true, 0);
        HealthNotice notice = announcer.notice(1_000 * SECOND);
        assertThat(notice.findResult(1)).contains(PASSED);
        assertThat(notice.findResult(2).map(Item::state)).contains(State.CRITICAL);

        announcer.remove(1, 1_000 * SECOND);
        assertThat(announcer.notice(announcer.alarm(1_000 * SECOND))).isEqualTo(HealthNotice.UNCHECKED);
    }

    @Test
    void aFullNoticeLosesNoFailure() {
        List<Item> items = new ArrayList<>();
        for (int key = 0; key <= HealthNotice.MAX_ITEMS; key++) {
            items.add(new Item(key, State.CRITICAL, "refused"));
        }
        items.add(new Item(-1, State.MAINTENANCE, "kernel"));
        HealthNotice notice = HealthNotice.limited(false, items);
        assertThat(items)
                .allMatch(each -> notice.findResult(each.key()).orElseThrow().state() == each.state());
    }
}
