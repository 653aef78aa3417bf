package dev.rumor.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShortListTest {

    @Test
    void countsOnlyTheItemsBeyondTheLimit() {
        assertThat(ShortList.first(2, List.of())).isEmpty();
        assertThat(ShortList.first(2, List.of("a", "b"))).isEqualTo("a, b");
        assertThat(ShortList.first(2, List.of("a", "b", "c"))).isEqualTo("a, b and 1 more");
    }

    @Test
    void groupsTheDigitsOfALargeCount() {
        assertThat(ShortList.of(List.of("a"), 1235)).isEqualTo("a and 1,234 more");
    }
}
