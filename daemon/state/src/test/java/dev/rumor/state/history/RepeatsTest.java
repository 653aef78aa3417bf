package dev.rumor.state.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RepeatsTest {

    /// The history lacks a concurrent write at 15, which only a later write names.
    @ParameterizedTest
    @CsvSource({"15, 30, true", "20, 15, true", "20, 30, false"})
    void omittedRepeatsHideNoMissingWrite(long replacedAt30, long replacedAt40, boolean hasGap) {
        Revisions key = new Revisions("k");
        key.add(deletion(10, 0));
        key.add(deletion(20, 10));
        key.add(deletion(30, replacedAt30));
        key.add(deletion(40, replacedAt40));

        Repeats.omit(key.all(), 1);

        assertThat(new KeyTimeline("k", key.all(), null, 0, 0).gapBefore(1) > 0).isEqualTo(hasGap);
    }

    /// The value at 20 is concurrent with the deletion at 30, so no write names it.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 10})
    void aChangeThatExceedsTheLimitOfABatchLeavesAGap(int limit) {
        Revisions stored = new Revisions("k");
        stored.add(deletion(10, 0));
        HistoryBatch batch = new HistoryBatch(limit);
        batch.add("k", null, value(20, 10));
        batch.add("k", null, deletion(30, 10));
        for (int k = 1; k < limit; k++) {
            batch.add("k", null, value(30 + k, 29 + k));
        }

        stored.addAll(batch.keys().get("k"), limit);
        stored.keepChanges(limit);

        KeyTimeline timeline = new KeyTimeline("k", stored.all(), null, 0, 0);
        assertThatThrownBy(() -> timeline.at(25)).isInstanceOf(KeyTimeline.GapException.class);
    }

    /// The write at 20 follows a deletion that its writer has forgotten, so it names no predecessor.
    @ParameterizedTest
    @EnumSource(names = {"REPLACED", "UNKNOWN"})
    void aLateCreationDoesNotHideTheRemovedValuesBeforeIt(Revision.Past past) {
        Revisions key = new Revisions("k");
        key.add(value(10, 0));
        key.add(value(30, 20).withPast(past, 20));
        key.keepNewest(1);

        key.add(value(20, 0));
        key.add(value(30, 20));

        KeyTimeline timeline = new KeyTimeline("k", key.all(), null, 0, 0);
        assertThatThrownBy(() -> timeline.at(15)).isInstanceOf(KeyTimeline.GapException.class);
    }

    /// Two hosts can write in the same millisecond, and a write names only the timestamp of its predecessor.
    @Test
    void aLateWriteWithTheTimestampOfARemovedOneDoesNotHideIt() {
        Revisions key = new Revisions("k");
        key.add(value(10, 0));
        key.add(value(20, 10));
        key.add(value(30, 20));
        key.keepNewest(1);

        key.add(value(20, 0));

        KeyTimeline timeline = new KeyTimeline("k", key.all(), null, 0, 0);
        assertThatThrownBy(() -> timeline.at(15)).isInstanceOf(KeyTimeline.GapException.class);
    }

    /// A horizon would put a gap before the first write of each other key.
    @Test
    void aKeyThatKeepsLosingOldValuesNeedsNoHorizon() {
        Revisions key = new Revisions("k");
        key.add(value(10, 0));
        key.add(value(20, 10));
        key.add(value(30, 20));
        key.keepNewest(2);

        assertThat(key.lastRecreation(1)).isZero();
    }

    /// Writers choose among a few values, and can be unaware of the last writes.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachAnswerIsTrueOrAGap(boolean hasLateWrites) {
        for (int seed = 0; seed < 3_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Revision> writes = new ArrayList<>();
            for (int k = 0, count = random.nextInt(2, 14); k < count; k++) {
                Revision write = deletion(10 * (k + 1), 10L * Math.max(0, k - random.nextInt(6) / 4));
                writes.add(write.withValue(new OldValue.InMemory(new byte[random.nextInt(4) / 3])));
            }
            List<Revision> arrivals = new ArrayList<>(writes);
            if (hasLateWrites) {
                arrivals.add(arrivals.remove(random.nextInt(writes.size())));
            }

            KeyTimeline timeline = new KeyTimeline("k", store(arrivals, random), null, 0, 0);

            for (Revision write : writes) {
                try {
                    assertThat(timeline.at(write.millis()).filter(write::hasSameValue))
                            .as("seed %d at %d", seed, write.millis())
                            .isPresent();
                } catch (KeyTimeline.GapException gap) {
                    assertThat(timeline.begins()).isGreaterThan(write.millis());
                }
            }
        }
    }

    private static List<Revision> store(List<Revision> arrivals, SplittableRandom random) {
        int limit = random.nextInt(1, 5);
        Revisions stored = new Revisions("k");
        HistoryBatch batch = new HistoryBatch(limit);
        for (Revision write : arrivals) {
            batch.add("k", null, write);
            if (write == arrivals.getLast() || random.nextInt(3) == 0) {
                stored.addAll(batch.keys().get("k"), limit);
                stored.keepChanges(limit);
                batch = new HistoryBatch(limit);
            }
        }
        return stored.all();
    }

    private static Revision value(int time, long replaced) {
        return deletion(time, replaced).withValue(new OldValue.InMemory(new byte[time]));
    }

    private static Revision deletion(long time, long replaced) {
        WriteVersion version = new WriteVersion(time, new StateRecordId(new Origin("n" + time, 1), 1));
        Revision.Past past = replaced == 0 ? Revision.Past.CREATED : Revision.Past.REPLACED;
        return new Revision(
                version,
                time,
                OldValue.None.DELETED,
                Lifetime.PERMANENT,
                0,
                "",
                "",
                false,
                past,
                replaced,
                false,
                false,
                false,
                false);
    }
}
