package dev.rumor.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.InvalidStateException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Data directories contain these bytes, so they must never change.
class ClusterNotesTest {

    private static final String WITHOUT_TAIL = "0202e803000000000000feffffffffffffff01016207090101610500";
    private static final String WITH_TAIL = WITHOUT_TAIL + "d007000000000000";

    private static ClusterNotes notes(long reachedMillis) {
        return new ClusterNotes(
                ClusterNotes.Synchronised.YES,
                1_000,
                -2,
                reachedMillis,
                new TreeMap<>(Map.of(new Origin("b", 7), 9L)),
                new TreeSet<>(Set.of(new Origin("a", 5))),
                new TreeMap<>(),
                0,
                DeletionWarnings.Saved.NONE);
    }

    private static ClusterNotes decode(String hex) throws InvalidStateException {
        return ClusterNotes.decode(HexFormat.of().parseHex(hex));
    }

    @Test
    void the_reached_time_is_optional() throws InvalidStateException {
        assertThat(decode(WITHOUT_TAIL)).isEqualTo(notes(0));
    }

    @Test
    void the_reached_time_follows_all_other_fields() throws InvalidStateException {
        assertThat(HexFormat.of().formatHex(notes(2_000).encode())).isEqualTo(WITH_TAIL);
        assertThat(decode(WITH_TAIL)).isEqualTo(notes(2_000));
    }

    @Test
    void unread_logs_follow_the_fields_of_earlier_releases() throws InvalidStateException {
        ClusterNotes notes = notes(2_000)
                .withCurrent(
                        notes(2_000).origins(),
                        new TreeMap<>(Map.of(new Origin("c", 3), 4L)),
                        DeletionWarnings.Saved.NONE);
        assertThat(HexFormat.of().formatHex(notes.encode())).isEqualTo(WITH_TAIL + "0101630304");
        assertThat(ClusterNotes.decode(notes.encode())).isEqualTo(notes);
    }

    @Test
    void the_end_of_the_lead_follows_the_unread_logs() throws InvalidStateException {
        String hex = WITH_TAIL + "00b80b000000000000";
        assertThat(decode(hex).leadEndMillis()).isEqualTo(3_000);
        assertThat(HexFormat.of().formatHex(decode(hex).encode())).isEqualTo(hex);
    }

    @Test
    void an_incomplete_time_is_invalid() {
        assertThatThrownBy(() -> decode(WITHOUT_TAIL + "d007")).isInstanceOf(InvalidStateException.class);
    }

    @Test
    void the_warnings_about_deletions_follow_the_end_of_the_lead() throws InvalidStateException {
        ClusterNotes notes = notes(2_000)
                .withCurrent(notes(2_000).origins(), notes(2_000).unread(), new DeletionWarnings.Saved(1, 2, 3));
        String hex = WITH_TAIL + "000000000000000000" + "0102000000000000000300000000000000";
        assertThat(HexFormat.of().formatHex(notes.encode())).isEqualTo(hex);
        assertThat(decode(hex)).isEqualTo(notes);
    }
}
