package dev.rumor.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.workbench.TestWorkload.Operation;
import dev.rumor.workbench.TestWorkload.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("processes")
class TransactionCheckerTest {

    private final List<Operation> history = new ArrayList<>();

    @Test
    void aHistoryThatIsReadCommittedIsValid() {
        add(Outcome.OK, "[r,1,null] [w,1,5] [r,1,null]", "[r,1,null] [w,1,5] [r,1,5]", false);
        add(Outcome.OK, "[w,1,6] [w,2,7] [w,2,8]", "[w,1,6] [w,2,7] [w,2,8]", false);
        add(Outcome.UNKNOWN, "[w,3,9]", null, false);
        add(Outcome.OK, "[r,1,null] [r,2,null] [r,3,null]", "[r,1,5] [r,2,8] [r,3,9]", false);
        add(Outcome.OK, "[r,1,null] [r,2,null]", "[r,1,6] [r,2,8]", true);
        add(Outcome.OK, "[r,1,null] [r,2,null]", "[r,1,6] [r,2,8]", true);
        assertThat(TransactionChecker.check(history)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [r,1,null]            | [r,1,3]         | reads of values that were never written
        [r,1,null]            | [r,1,4]         | reads of values of failed transactions
        [r,1,null]            | [r,1,5]         | reads of intermediate values
        [r,1,null] [r,1,null] | [r,1,6] [r,1,7] | reads that contradict an earlier operation of their transaction
        [w,1,9] [r,1,null]    | [w,1,9] [r,1,6] | reads that contradict an earlier operation of their transaction
        [r,1,null]            | [r,2,null]      | replies with other operations
        [w,1,9]               | [r,1,9]         | replies with other operations
        [w,1,9]               | [w,1,8]         | replies with other operations
        [w,1,9] [r,1,null]    | [w,1,9]         | replies with other operations
        """)
    void aWrongResultIsReported(String request, String result, String problem) {
        add(Outcome.FAILED, "[w,1,4]", null, false);
        add(Outcome.OK, "[w,1,5] [w,1,6]", "[w,1,5] [w,1,6]", false);
        add(Outcome.OK, "[w,1,7]", "[w,1,7]", false);
        add(Outcome.OK, request, result, false);
        assertThat(TransactionChecker.check(history)).containsOnlyKeys(problem);
    }

    @Test
    void transactionsThatReadFromEachOtherAreReported() {
        add(Outcome.OK, "[w,1,5] [r,2,null]", "[w,1,5] [r,2,6]", false);
        add(Outcome.OK, "[w,2,6] [r,1,null]", "[w,2,6] [r,1,5]", false);
        assertThat(TransactionChecker.check(history))
                .containsOnlyKeys("transactions that have read from their own readers");
    }

    @Test
    void nodesThatDifferOrHaveLostAllValuesAreReported() {
        add(Outcome.OK, "[w,1,5]", "[w,1,5]", false);
        add(Outcome.OK, "[r,1,null]", "[r,1,5]", true);
        add(Outcome.OK, "[r,1,null]", "[r,1,null]", true);
        assertThat(TransactionChecker.check(history))
                .containsOnlyKeys(
                        "final reads without acknowledged values", "final reads that differ from the first one");
    }

    /// @param request operations, for example `[r,1,null] [w,1,5]`
    private void add(Outcome outcome, String request, String result, boolean isFinalRead) {
        TestWorkload.Request txn = new TestWorkload.Request("txn", "txn", json(request), "txn");
        history.add(new Operation(txn, 0, isFinalRead, 0, 0, outcome, result == null ? null : json(result)));
    }

    private static JsonNode json(String operations) {
        String array = "[" + operations.replace(' ', ',').replaceAll("[rw]", "\"$0\"") + "]";
        try {
            return new ObjectMapper().readTree(array);
        } catch (JacksonException invalid) {
            throw new IllegalArgumentException(operations, invalid);
        }
    }
}
