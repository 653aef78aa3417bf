package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PackedTextsTest {

    @Test
    void theLongestTagsRemainEqual() {
        List<String> tags = new ArrayList<>(Collections.nCopies(8, "€".repeat(ServiceLimits.MAX_TAG)));
        tags.add(1, "");

        assertThat(ServiceLimits.tags(tags)).isEqualTo(tags).hasSameHashCodeAs(tags);
    }

    @Test
    void pairsBehaveLikeASortedMap() {
        Map<String, String> pairs = Map.of("b", "😀", "a", "", "B", "x");

        Map<String, String> packed = PackedTexts.copyOf(pairs);

        assertThat(pairs).isEqualTo(packed).hasSameHashCodeAs(packed);
        assertThat(packed).hasToString("{B=x, a=, b=😀}").isUnmodifiable();
        assertThat(packed.get("c")).isNull();
    }
}
