package dev.rumor.tcp.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.storage.RestoreMark;
import dev.rumor.wire.peers.Lineage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreCheckTest {

    private static final long RESTORED = 100;
    private static final Origin FOUNDER = new Origin("founder", 1);

    private static Lineage lineage(String kind) {
        return switch (kind) {
            case "restored" -> new Lineage(RESTORED, FOUNDER, 150, false, "");
            case "merged" -> new Lineage(RESTORED, FOUNDER, 50, false, "");
            case "old" -> new Lineage(0, null, 50, false, "");
            case "late" -> new Lineage(0, null, 150, false, "");
            case "free" -> new Lineage(0, null, 0, true, "");
            case "consenting" -> new Lineage(0, null, 150, false, RestoreMark.name(RESTORED));
            case "earlier" -> new Lineage(10, new Origin("former", 1), 50, false, RestoreMark.name(10));
            default -> null;
        };
    }

    /// Release 0.4 has no such check.
    private static boolean allows(String own, String peer, boolean isCaller, String expected, String known) {
        Origin member = expected.equals("seed") ? null : new Origin(expected, 1);
        return lineage(own) == null
                || new RestoreCheck("default", lineage(own), origin -> known.contains(origin.name()))
                        .allows(new RestoreCheck.Peer(new Origin("peer", 1), lineage(peer), isCaller, member));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # caller   | called     | as   | known             | linked
        restored   | restored   | seed | -                 | true
        late       | old        | seed | -                 | true
        restored   | old        | seed | -                 | false
        restored   | free       | seed | -                 | false
        restored   | earlier    | seed | -                 | false
        restored   | 0.4        | seed | -                 | false
        late       | restored   | seed | -                 | false
        free       | restored   | seed | -                 | true
        restored   | free       | lost | -                 | true
        restored   | consenting | seed | -                 | true
        consenting | restored   | seed | -                 | true
        # An old host returns.
        old        | restored   | seed | -                 | true
        old        | restored   | lost | -                 | true
        earlier    | restored   | seed | -                 | true
        0.4        | restored   | seed | -                 | true
        # The sides have merged.
        restored   | late       | self | self peer founder | true
        restored   | 0.4        | seed | peer              | true
        late       | merged     | self | self peer         | true
        # Two new nodes have met before they have joined different sides.
        restored   | late       | self | self peer         | false
        late       | restored   | self | self peer         | false
        old        | restored   | self | self peer         | false
        0.4        | restored   | self | self              | false
        """)
    void bothEndsDecideTogether(String caller, String called, String expected, String known, boolean isLinked) {
        assertThat(allows(called, caller, true, expected, known) && allows(caller, called, false, expected, known))
                .isEqualTo(isLinked);
    }

    @Test
    void theProposedClusterNameReplacesTheCheck() {

        RestoreCheck renamed = new RestoreCheck(RestoreMark.name(RESTORED), lineage("restored"), _ -> false);
        assertThat(renamed.allows(new RestoreCheck.Peer(FOUNDER, lineage("late"), true, null)))
                .isTrue();
    }
}
