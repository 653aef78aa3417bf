package dev.rumor.tcp.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.storage.RestoreMark;
import dev.rumor.wire.peers.Lineage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreCheckTest {

    private static final long RESTORED = 100;
    private static final Origin FOUNDER = new Origin("founder", 1);

    private static Lineage lineage(String kind) {
        return switch (kind) {
            case "restored" -> new Lineage(RESTORED, FOUNDER, false, false, "", false);
            case "free" -> new Lineage(0, null, true, true, "", false);
            case "consenting" -> new Lineage(0, null, false, false, RestoreMark.name(RESTORED), false);
            // Both have kept the setting of a merge with the original. The clock of the second restore was behind.
            case "first" -> new Lineage(200, new Origin("former", 1), false, false, RestoreMark.name(200), false);
            case "second" -> new Lineage(RESTORED, FOUNDER, false, false, RestoreMark.name(200), false);
            case "merging" -> new Lineage(RESTORED, FOUNDER, false, false, RestoreMark.name(200 ^ RESTORED), false);
            default -> Lineage.ORIGINAL;
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # node     | peer       | knows        | writers | may join | allowed
        restored   | restored   | -            | -       | false    | true
        old        | old        | -            | -       | false    | true
        # Both sides refuse, so neither the direction of the connection nor the release of the peer matters.
        restored   | old        | -            | -       | true     | false
        old        | restored   | -            | -       | true     | false
        first      | second     | -            | -       | true     | false
        second     | first      | -            | -       | true     | false
        # A new node joins, but not the lone node whose backup it is.
        restored   | free       | -            | -       | false    | true
        restored   | free       | -            | peer    | false    | false
        free       | restored   | -            | -       | true     | true
        free       | restored   | -            | -       | false    | false
        # The operator asks for a merge on either side.
        restored   | consenting | -            | peer    | false    | true
        consenting | restored   | -            | -       | false    | true
        first      | merging    | -            | -       | false    | true
        merging    | first      | -            | -       | false    | true
        # The sides have merged.
        restored   | old        | peer         | peer    | false    | true
        old        | restored   | founder      | -       | false    | true
        # Two new nodes have met before they have joined different sides.
        old        | restored   | peer         | -       | true     | false
        """)
    void decides(String own, String peer, String known, String writers, boolean mayJoin, boolean isAllowed) {
        var check =
                new RestoreCheck(lineage(own), each -> known.equals(each.name()), each -> writers.equals(each.name()));

        assertThat(check.allows(new Origin("peer", 1), lineage(peer), mayJoin)).isEqualTo(isAllowed);
    }
}
