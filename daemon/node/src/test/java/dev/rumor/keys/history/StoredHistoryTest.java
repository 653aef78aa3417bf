package dev.rumor.keys.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.HistoryEntry;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.internal.Contents;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.storage.keys.SqliteRowStore;
import dev.rumor.storage.log.LogLines;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/// Gives the history records and commits without a node.
class StoredHistoryTest {

    private static final int MAX_BYTES = 256 << 10;

    private long millis = System.currentTimeMillis() - 20_000_000;
    private HistoryHost host;

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        host = new HistoryHost(directory);
        host.restartWithSize(MAX_BYTES);
    }

    @AfterEach
    void stop() {
        host.close();
    }

    private void set(String key, String... values) {
        Stream.of(values).forEach(each -> host.write(millis += 1_000, key, each));
    }

    private void delete(String key) {
        host.write(millis += 1_000, key, null);
    }

    private void forgetDeletions() {
        set("later", "write");
        host.forgetDeletions();
        assertThat(host.map().removedTimestamp()).isPositive();
    }

    private RevertPlanner.Planned plan(Revert revert, boolean skipUnknown) {
        return host.query(
                revert.key(),
                revert.isPrefix(),
                view -> new RevertPlanner(revert.skipUnknown(skipUnknown), 1 << 20).plan(view, step -> {}));
    }

    private List<KeyChange> changes(Revert revert) {
        return plan(revert, false).parts().stream()
                .flatMap(part -> part.changes().stream())
                .toList();
    }

    private Revert toNow(String prefix) {
        return Revert.ofPrefix(prefix, Instant.ofEpochMilli(millis));
    }

    @Test
    void aValueFromBeforeTheHistoryCanBeRestored() {
        host.restart(0);
        set("a", "1");
        Revert tooEarly = toNow("");
        set("a", "2");
        Revert revert = toNow("");
        host.restart(10);
        set("a", "oops");

        RecordId current = host.page("a").entries().getFirst().value().id();
        assertThat(changes(revert))
                .containsExactly(KeyChange.set("a", "2".getBytes(UTF_8)).ifMatch(current));
        assertThat(host.page("a").begins()).isEqualTo(revert.time());
        assertThatThrownBy(() -> changes(tooEarly)).hasMessageContaining("'a' does not reach back");
    }

    @Test
    void aCrashLeavesNoGap() {
        set("a", "1", "2");
        host.save();
        set("a", "3", "4");
        set("gone", "1");
        Revert revert = toNow("g");
        delete("gone");
        forgetDeletions();
        host.crash(10);

        assertThat(host.page("a").entries()).map(HistoryEntry::followsGap).containsExactly(false, false, false, false);
        assertThat(host.page("gone").isComplete()).isTrue();
        assertThat(host.after(revert)).containsEntry("gone", "1");
    }

    @Test
    void aTimeWithoutHistoryIsAGap() {
        set("a", "1", "2");
        host.restart(0);
        set("a", "3", "4");
        set("gone", "1");
        Revert revert = toNow("g");
        delete("gone");
        forgetDeletions();
        host.restart(10);

        assertThat(host.page("a").entries()).map(HistoryEntry::followsGap).containsExactly(true);
        assertThat(host.page("gone").isComplete()).isFalse();
        assertThatThrownBy(() -> changes(revert)).hasMessageContaining("deleted keys with the prefix 'g'");
    }

    @Test
    void aFailedWriteIsRepeatedWithTheNextCommit() {
        host.setDiskFull(true);
        set("a", "1", "2");
        assertThat(host.save().isDurable()).isFalse();
        host.setDiskFull(false);
        set("a", "3");
        host.save();
        host.crash(10);

        assertThat(host.page("a").entries()).map(HistoryEntry::followsGap).containsExactly(false, false, false);
    }

    @Test
    void onlyManyReplacedValuesPushOutTheOldOnes() {
        set("new/p/deleted", "1");
        Revert revert = toNow("new/p/");
        delete("new/p/deleted");
        forgetDeletions();
        IntStream.range(0, 40).forEach(k -> set("busy", "x".repeat(30_000)));
        IntStream.range(0, 5_000).forEach(k -> set("new/" + k, "x".repeat(100)));
        assertThat(changes(revert)).hasSize(1);
        assertThat(host.page("busy").entries()).hasSizeGreaterThan(1);

        IntStream.range(0, 3_000).forEach(k -> set("new/" + k, "x"));
        assertThatThrownBy(() -> changes(revert)).hasMessageContaining("'new/p/deleted' does not reach back");
        assertThat(changes(Revert.ofKey("new/2800")).getFirst().value()).hasSize(100);

        IntStream.range(0, 5_000).forEach(k -> delete("new/" + k));
        assertThatThrownBy(() -> changes(revert)).hasMessageContaining("deleted keys with the prefix 'new/p/'");
        host.close();
        assertThat(bytesOfHistory()).isLessThan(MAX_BYTES + 1_000);
    }

    @Test
    void largeValuesLoseTheirOldestCopiesFirst() {
        set("pay/limit", "1", "2", "3", "4");
        set("pay/rules", "r".repeat(10_000), "oops");
        for (int k = 0; k < 80; k++) {
            set("block/" + k % 8, "x".repeat(10_000) + k);
            host.save();
        }

        assertThat(host.page("pay/limit").entries()).hasSize(4);
        assertThat(changes(Revert.ofKey("pay/rules")).getFirst().value()).hasSize(10_000);
        IntStream.range(0, 8)
                .forEach(k -> assertThat(host.page("block/" + k).entries()).hasSizeBetween(2, 6));
    }

    @Test
    void neitherManyLargeKeysNorManySmallOnesDisplaceAllOthers() {
        set("pay/limit", "1", "2", "3");
        set("pay/rules", "r".repeat(2_000), "oops", "oops");
        IntStream.range(0, 40).forEach(k -> set("block/" + k, "x".repeat(20_000), "y"));
        assertThat(IntStream.range(0, 40))
                .anyMatch(k -> !host.page("block/" + k).isComplete());
        assertThat(host.page("pay/limit").entries()).hasSize(3);

        IntStream.range(0, 3_000).forEach(k -> set("session/" + k, "1", null));
        assertThat(host.page("session/0").isComplete()).isFalse();
        assertThat(changes(Revert.ofKey("pay/rules")).getFirst().value()).hasSize(2_000);
    }

    @ParameterizedTest
    @CsvSource({"pay/limit, session/%d", "config/pay/limit, config/session/%d/state", "config/limit, config/z/%d"})
    void manySmallValuesLeaveTheHistoryOfOtherFolders(String quiet, String busy) {
        set(quiet, "1", "2", "3");
        IntStream.range(0, 3_000).forEach(k -> set(busy.formatted(k), "1", "2", null));

        assertThat(host.page(busy.formatted(0)).isComplete()).isFalse();
        assertThat(changes(Revert.ofKey(busy.formatted(2_900)))).hasSize(1);
        assertThat(host.page(quiet).entries()).hasSize(3);
    }

    @Test
    void aRevertCanSkipWhatItDoesNotKnowAndSaysSo() {
        set("p/a", "1");
        Revert revert = toNow("p/");
        delete("p/a");
        host.copy(false, () -> set("p/gone", "1", null));
        forgetDeletions();
        assertThatThrownBy(() -> changes(revert)).hasMessageContainingAll("deleted keys", "--skip-unknown");
        host.write(System.currentTimeMillis() + 3_600_000, "p/future", "1");

        var planned = plan(revert, true);
        assertThat(planned.skipped()).isEqualTo(new Contents.OfSkipped(List.of("p/future"), 1, true).result());
        assertThat(planned.plan().steps()).map(RevertPlan.Step::key).containsExactly("p/a");
        assertThatThrownBy(() -> plan(toNow("p/future"), true)).hasMessageContaining("none of these");
    }

    private long bytesOfHistory() {
        long[] bytes = {0};
        try (RowStore rows = new SqliteRowStore(directory)) {
            for (Table table : List.of(Table.HISTORY, Table.OLD_VALUES)) {
                rows.scan(table, "", (key, row) -> (bytes[0] += key.length() + row.length) > 0);
            }
        }
        return bytes[0];
    }

    @Test
    void manyCommitsKeepTheLatestValuesOfEachKey() {
        host.restartWithSize(1 << 20);
        for (int k = 0; k < 110; k++) {
            set("key/" + k % 5, ("value " + k).repeat(k));
            set("filler/" + k, "x".repeat(20_000));
            host.save();
        }
        assertThat(host.page("key/4").entries())
                .map(each -> each.value().text().orElseThrow())
                .hasSize(10)
                .startsWith("value 109".repeat(109))
                .endsWith("value 64".repeat(64));
    }

    @Test
    void aLogLineKeepsTextInItsField() {
        StateRecordId id = new StateRecordId(new Origin("n1", 1), 1);
        Change change = new Change("k", "secret".getBytes(UTF_8), Lifetime.PERMANENT, new Writes(0, List.of()));
        StateRecord record = new StateRecord(1, List.of(change), Attributes.NONE.withMessage("1\n2"));
        try (LogLines log = new LogLines()) {
            new ChangeLines()
                    .log(new ReplicaEffect.Applied(id, "?a\\\" b", record), LoggerFactory.getLogger("rumor.test"));

            assertThat(log.all())
                    .containsExactly("INFO change: set key=\"k\" id=" + id
                            + " author=\"a\\\\\\\" b\" verified=false message=\"1\\n2\"");
        }
    }
}
