package dev.rumor.state.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private static Revision deletion(long time, long replaced) {
        WriteVersion version = new WriteVersion(time, new StateRecordId(new Origin("n" + time, 1), 1));
        Revision.Past past = replaced == 0 ? Revision.Past.CREATED : Revision.Past.REPLACED;
        return new Revision(
                version, time, OldValue.None.DELETED, Lifetime.PERMANENT, 0, "", "", false, past, replaced, false);
    }
}
