package dev.rumor.host.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.host.records.ReadableLogs;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StateSaverTest {

    private static final Origin ORIGIN = new Origin("n1", 1);
    private static final int RECORD_BYTES = 1_000;

    private final StateMap map = new StateMap();
    private final ReadableLogs logs = new ReadableLogs();
    private final Queue<Consumer<Boolean>> saves = new ArrayDeque<>();
    private final List<Long> trimmed = new ArrayList<>();
    private long nanos;
    private final StateSaver saver = new StateSaver((state, callback) -> saves.add(callback), logs, map, () -> nanos);

    private void append(boolean changesKey) {
        long last = map.applied(ORIGIN);
        Run run = new Run(ORIGIN, position(last), last + 1, 0, new int[] {RECORD_BYTES}, new byte[RECORD_BYTES], 0);
        logs.delivered(new Effect.Deliver(ORIGIN, last, last + 1));
        map.skip(ORIGIN, last + 1);
        saver.applied(run, changesKey ? List.of(new LoggedRecord(last + 1, 0, new byte[0])) : List.of());
    }

    private static Position position(long number) {
        return new Position(number, 0);
    }

    private void trim(long maxBytes, long maxAgeMillis) {
        List<Effect.Removable> all = List.of(new Effect.Removable(ORIGIN, map.applied(ORIGIN)));
        saver.trim(
                new Effect.Trim(all, maxBytes, maxAgeMillis),
                limited -> trimmed.add(limited.removable().getFirst().upTo()));
    }

    @Test
    void broadcastsAreTrimmedAfterTheSave() {
        append(false);
        trim(RECORD_BYTES, 0);
        assertThat(trimmed).isEmpty();
        saves.remove().accept(true);
        assertThat(trimmed).containsExactly(1L);
    }

    @Test
    void recordsThatThePreviousSaveCoversAreTrimmedDuringASave() {
        append(false);
        trim(RECORD_BYTES, 0);
        saves.remove().accept(true);
        append(true);
        trim(3 * RECORD_BYTES, 0);
        assertThat(saves).hasSize(1);
        assertThat(trimmed).containsExactly(1L, 1L);
    }

    @Test
    void manyNewOriginsCauseOneSave() {
        for (int k = 0; k < 200; k++) {
            logs.delivered(new Effect.Deliver(new Origin("job", k), 0, 1));
            map.skip(new Origin("job", k), 1);
        }
        saver.saveIfLogIsIncomplete();
        saves.remove().accept(true);
        saver.saveIfLogIsIncomplete();
        assertThat(saves).isEmpty();
    }

    @Test
    void aSmallPartOfTheLogCausesNoSave() {
        append(false);
        trim(100 * RECORD_BYTES, 0);
        saver.saveIfLogIsIncomplete();
        assertThat(saves).isEmpty();
    }

    @Test
    void aFewUnsavedChangesDoNotBlockALogThatHasStoppedGrowing() {
        append(true);
        trim(100 * RECORD_BYTES, 0);
        assertThat(saves).isEmpty();
        trim(100 * RECORD_BYTES, 0);
        saves.remove().accept(true);
        assertThat(trimmed).containsExactly(0L, 1L);
    }

    @Test
    void afterAFailedSaveOnlyTheBroadcastsBeforeTheFirstChangeAreTrimmed() {
        append(false);
        append(true);
        append(false);
        trim(RECORD_BYTES, 0);
        saves.remove().accept(false);
        assertThat(trimmed).containsExactly(1L);
    }

    @Test
    void aSlowSaveIsNotRepeatedForEachCheckOfTheAge() {
        append(false);
        trim(100 * RECORD_BYTES, 1);
        nanos += Duration.ofSeconds(10).toNanos();
        saves.remove().accept(true);
        append(false);
        nanos += Duration.ofMinutes(1).toNanos();
        trim(100 * RECORD_BYTES, 1);
        assertThat(saves).isEmpty();
        nanos += Duration.ofMinutes(3).toNanos();
        trim(100 * RECORD_BYTES, 1);
        assertThat(saves).hasSize(1);
    }

    @Test
    void aMapThatIsAheadOfTheLogIsSavedOnce() {
        map.skip(ORIGIN, 5);
        saver.saveIfLogIsIncomplete();
        saves.remove().accept(true);
        saver.saveIfLogIsIncomplete();
        assertThat(saves).isEmpty();
    }

    @Test
    void aMapIsSavedWhenItHasPassedAGapInTheLog() {
        append(false);
        logs.skipped(new Effect.Skip(ORIGIN, new Gap(position(1), position(5))));
        logs.delivered(new Effect.Deliver(ORIGIN, 1, 6));
        saver.saveIfLogIsIncomplete();
        assertThat(saves).isEmpty();
        map.skip(ORIGIN, 6);
        saver.saveIfLogIsIncomplete();
        assertThat(saves).hasSize(1);
    }

    @Test
    void aFailedSaveOfCopiedValuesIsRepeatedAfterAMinute() {
        map.skip(ORIGIN, 5);
        saver.saveIfLogIsIncomplete();
        saves.remove().accept(false);
        saver.saveIfLogIsIncomplete();
        assertThat(saves).isEmpty();
        nanos += Duration.ofMinutes(1).toNanos();
        saver.saveIfLogIsIncomplete();
        assertThat(saves).hasSize(1);
    }

    @Test
    void aWaitingTaskRunsOnlyAfterASaveHasSucceeded() {
        List<String> done = new ArrayList<>();
        saver.saveAgain(() -> done.add("first"));
        saver.saveAgain(() -> done.add("second"));
        saves.remove().accept(false);
        assertThat(saves).isEmpty();
        nanos += Duration.ofMinutes(1).toNanos();
        saver.saveIfLogIsIncomplete();
        assertThat(done).isEmpty();
        saves.remove().accept(true);
        assertThat(done).containsExactly("first", "second");
    }
}
