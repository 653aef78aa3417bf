package dev.rumor.state.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulations")
class ExhaustiveSearchTest {

    private static final int WRITES = Integer.getInteger("search.writes", 2);

    /// A restore has four times as many states as the other faults together.
    static Stream<Search.Fault> faults() {
        return Stream.of(Search.Fault.values())
                .filter(fault -> fault != Search.Fault.RESTORE || !Boolean.getBoolean("test.sample"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void no_order_of_steps_loses_a_write_or_returns_a_deleted_key(Search.Fault fault) {
        Search search = new Search(fault, WRITES, true);

        assertThat(search.run()).isEmpty();
        assertThat(search.states()).isGreaterThan(500);
        System.out.println(fault + ": " + search.states() + " states");
    }

    @Test
    void the_search_finds_the_returned_key_of_a_map_that_forgets_its_deletions() {
        assertThat(new Search(Search.Fault.REMOVAL, 2, false).run()).startsWith("RETURNED_KEY");
    }
}
