package dev.rumor.state.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyTimelineTest {

    private static Revision write(String node, long time, Revision.Past past, long earlier) {
        WriteVersion version = new WriteVersion(time, new StateRecordId(new Origin(node, 1), time));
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
                earlier,
                false,
                false,
                false,
                false);
    }

    /// The history had dropped the first write of `a` when the concurrent one of `b` arrived.
    @Test
    void a_dropped_write_is_a_gap_before_a_concurrent_creation() {
        List<Revision> all =
                List.of(write("b", 20, Revision.Past.CREATED, 0), write("a", 30, Revision.Past.REPLACED, 10));
        KeyTimeline key = new KeyTimeline("k", all, null, 0, 0);
        assertThat(key.begins()).isEqualTo(20);
        assertThatThrownBy(() -> key.at(15)).isInstanceOf(KeyTimeline.GapException.class);
    }
}
