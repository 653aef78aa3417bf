package dev.rumor.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Details;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatedAdminsTest {

    @Test
    void aFileWithoutAdminsDiffersFromAnEarlierRelease() {
        assertThat(Details.NONE.with(Details.ADMINS, StatedAdmins.of(List.of())).has(Details.ADMINS))
                .isTrue();
    }

    @Test
    void manyAdminsFitIntoTheEntryOfAMember() {
        List<String> keys =
                IntStream.range(1_000, 1_200).mapToObj(k -> k + "key").toList();
        assertThat(Details.ADMINS + "=" + StatedAdmins.of(keys))
                .startsWith("admins=1000,1001,")
                .endsWith(",1049")
                .hasSizeLessThanOrEqualTo(Details.MAX_PAIR_CHARACTERS);
    }
}
