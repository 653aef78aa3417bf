package dev.rumor.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Details;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnwrittenKeysTest {

    private static List<String> keys(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(k -> prefix + k).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 32, 20_000})
    void a_filter_matches_its_keys_and_fits_into_an_entry(int count) {
        String filter = UnwrittenKeys.encode(keys("k", count));

        assertThat(keys("k", count)).allMatch(UnwrittenKeys.decode(filter));
        assertThat(UnwrittenKeys.DETAIL + "=" + filter).hasSizeLessThanOrEqualTo(Details.MAX_PAIR_CHARACTERS);
    }

    @Test
    void a_filter_matches_few_other_keys() {
        assertThat(keys("other", 10_000))
                .filteredOn(UnwrittenKeys.decode(UnwrittenKeys.encode(keys("k", 32))))
                .hasSizeLessThan(40);
    }

    @Test
    void a_member_without_unfinished_writes_states_no_filter() {
        assertThat(UnwrittenKeys.encode(List.of())).isEmpty();
        assertThat(UnwrittenKeys.decode("")).rejects("k");
    }

    @Test
    void an_invalid_filter_matches_all_keys() {
        assertThat(UnwrittenKeys.decode("?")).accepts("k");
    }
}
