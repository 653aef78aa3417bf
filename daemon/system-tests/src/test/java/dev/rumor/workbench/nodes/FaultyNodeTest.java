package dev.rumor.workbench.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.workbench.RunResult;
import dev.rumor.workbench.Scheduler;
import dev.rumor.workbench.TestWorkload;
import dev.rumor.workbench.Workbench;
import dev.rumor.workbench.WorkbenchSettings;
import dev.rumor.workbench.nodes.FaultyNode.Fault;
import java.util.Locale;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The workbench must detect and name every error of a node.
@Tag("processes")
class FaultyNodeTest {

    @ParameterizedTest
    @EnumSource(TestWorkload.class)
    void aRunWithoutErrorsIsValid(TestWorkload workload) {
        RunResult result = run(workload, FloodingNode::new);
        assertThat(result.errors()).isEmpty();
        assertThat(result.availability()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        FORGETS_A_VALUE                    | BROADCAST  | lost: 0
        FORGETS_A_VALUE                    | G_SET      | lost: 0
        RETURNS_A_VALUE_TWICE              | BROADCAST  | returned twice by the same read
        RETURNS_AN_UNWRITTEN_VALUE         | G_SET      | read but never written: -1
        MISCOUNTS                          | G_COUNTER  | wrong final reads
        MISCOUNTS                          | PN_COUNTER | wrong final reads
        FORGETS_A_VALUE                    | KAFKA      | lost: {"key":
        RETURNS_A_VALUE_TWICE              | KAFKA      | logs that differ from the final polls
        ECHOES_ANOTHER_VALUE               | ECHO       | wrong echoes: "echo"
        REPEATS_AN_ID                      | UNIQUE_IDS | duplicate ids: "n", "n"
        PRINTS_GARBAGE                     | BROADCAST  | not JSON
        PRINTS_AN_EMPTY_LINE               | BROADCAST  | not a JSON object
        ADDS_A_KEY_TO_THE_ENVELOPE         | BROADCAST  | the key 'time' is not allowed
        SENDS_TO_AN_UNKNOWN_NODE           | BROADCAST  | unknown node or client 'n99'
        COPIES_THE_REQUEST_INTO_THE_REPLY  | BROADCAST  | its key 'message' is not allowed
        OMITS_IN_REPLY_TO                  | BROADCAST  | only
        REPLIES_LATE                       | BROADCAST  | unknown node or client 'c
        RETURNS_ERRORS                     | G_SET      | only
        CONTACTS_PEERS_TOO_EARLY           | BROADCAST  | unknown node or client 'n1'
        EXITS                              | ECHO       | exited with status 0
        """)
    void everyFaultIsDetectedAndNamed(Fault fault, TestWorkload workload, String error) {
        RunResult result = run(workload, each -> new FaultyNode(each, fault));
        assertThat(result.isValid()).isFalse();
        assertThat(result.errors()).anySatisfy(each -> assertThat(each).contains(error));
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"PRINTS_GARBAGE", "SENDS_TO_AN_UNKNOWN_NODE", "REPLIES_LATE"})
    void aNodeThatSendsAnInvalidLineIsIgnored(Fault fault) {
        RunResult result = run(TestWorkload.BROADCAST, each -> new FaultyNode(each, fault));
        assertThat(result.operations().stream().filter(each -> each.isOk()).count())
                .isLessThan(30);
    }

    private static RunResult run(TestWorkload workload, Function<TestWorkload, FloodingNode> node) {
        String options = "--nodes 5 --rate 20 --availability 1 --workload "
                + workload.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return Workbench.run(WorkbenchSettings.of(options), 1, Scheduler.virtual(), name -> node.apply(workload));
    }
}
