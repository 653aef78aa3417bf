package dev.rumor.trial.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("processes")
class GrowthTest {

    private static List<Sample> fortyMinutes(LongFunction<Sample> atMinute) {
        return LongStream.range(0, 40).mapToObj(atMinute).toList();
    }

    @Test
    void findsSlowLeaksAndTheirClass() {
        List<Sample> samples =
                fortyMinutes(k -> new Sample(k * 30_000, k / 4, k * 30_000, Map.of("Leak", 3 * k, "Full", 9_000L)));

        assertThat(Growth.ofResources(samples)).hasSize(3).noneMatch(Growth::isLevel);
        assertThat(Growth.ofClasses(samples)).map(Growth::name).containsExactly("Leak");
    }

    @Test
    void acceptsStoresThatShrinkInStepsAndSinglePeaks() {
        List<Sample> samples = fortyMinutes(k -> new Sample((k % 5) << 20, k == 39 ? 99 : 9, (k % 4) << 20, Map.of()));

        assertThat(Growth.ofResources(samples)).allMatch(Growth::isLevel);
    }
}
