package dev.rumor.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.usage.Use;
import dev.rumor.usage.UsageTable.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UsageTableTest {

    private long now = 1_800_000_000_000L;
    private final UsageTable table = new UsageTable(() -> now);

    private void read(String client, String key) {
        table.note(new Interest(client, key, false), SeenValues.NONE);
    }

    private List<Row> users(String key) {
        return table.rows().stream()
                .filter(row -> row.interest().overlaps(key, false))
                .toList();
    }

    @Test
    void aMillionKeysStayWithinTheLimitAndDoNotCoverOtherTeams() {
        read("scanner", "teams/a/port");
        read("scanner", "teams/c/port");
        read("web", "users/7/name");
        int largest = 0;
        for (int k = 0; k < 1_000_000; k++) {
            read("scanner", k % 2 == 0 ? "users/" + k + "/name" : "token" + Integer.toHexString(k * 0x9e3779b9));
            largest = Math.max(largest, table.size());
        }

        assertThat(largest).isEqualTo(UsageTable.MAX_ROWS);
        assertThat(users("teams/b/port")).isEmpty();
        assertThat(users("teams/a/port")).extracting(Row::isFolded).containsExactly(false);
        assertThat(users("users/2/name"))
                .extracting(Row::interest)
                .containsExactly(new Interest("scanner", "users/", true));
    }

    @Test
    void noReadIsForgottenWhateverTheNamesAndKeysAre() {
        Random random = new Random(1);
        List<String> keys = new ArrayList<>();
        for (int k = 0; k < 30_000; k++) {
            keys.add(Character.toString(0x20000 + random.nextInt(20_000)) + "/" + random.nextInt(3));
            read("client-" + random.nextInt(300), keys.getLast());
            assertThat(table.size()).isLessThanOrEqualTo(UsageTable.MAX_ROWS);
        }

        assertThat(table.rows().stream().map(row -> row.interest().client()).distinct())
                .hasSize(UsageTable.MAX_CLIENTS + 1)
                .contains(UsageTable.OTHER_CLIENTS);
        assertThat(keys.subList(0, 100)).allMatch(key -> !users(key).isEmpty());
    }

    @Test
    void aUseWeakensWithTimeAndEndsAfterThirtyDays() {
        read("web", "a");
        read("web", "a");
        assertUseAfter(Duration.ofSeconds(5), Use.READ);
        table.noteEndOfBlockedQuery(new Interest("web", "a", false));
        assertUseAfter(Duration.ofSeconds(1), Use.WATCH);
        assertUseAfter(Duration.ofMinutes(9), Use.POLL);
        assertUseAfter(Duration.ofDays(29), Use.READ);
        assertUseAfter(Duration.ofDays(1));
    }

    private void assertUseAfter(Duration time, Use... expected) {
        now += time.toMillis();
        assertThat(users("a")).extracting(Row::use).containsExactly(expected);
    }

    @Test
    void aGapStopsCountingAfterThirtyDays() {
        table.restore(List.of(), now);
        assertThat(table.isComplete()).isFalse();
        now += UsageTable.RETENTION_MILLIS;
        assertThat(table.isComplete()).isTrue();
    }

    @Test
    void aSlowListOfAllKeysInEachNightIsAnExportButPollingIsNot() {
        Interest all = new Interest("backup", "", true);
        for (int night = 0; night < 3; night++) {
            now += Duration.ofDays(1).toMillis();
            table.note(all, null);
            now += 5_000;
            table.noteEndOfList(all, SeenValues.NONE);
            now += 60_000;
            table.note(all, null); // a retry
            assertThat(users("a")).extracting(Row::useInRollouts).containsExactly(Use.EXPORT);
        }
        now += 60_000;
        table.note(all, null);
        table.note(new Interest("web", "a", true), null);
        assertThat(users("a")).extracting(Row::useInRollouts).containsExactlyInAnyOrder(Use.POLL, Use.READ);
    }
}
