package dev.rumor.trial.soak;

import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/// Compares the medians of the first and the second half of some samples. Stores shrink in steps, so single samples
/// say little.
@NullMarked
record Growth(String name, long before, long after, long tolerance) {

    static List<Growth> ofResources(List<Sample> samples) {
        return List.of(
                of("live heap, KiB", samples, each -> each.heapBytes() >> 10, 512),
                of("open files", samples, Sample::openFiles, 4),
                of("disk, KiB", samples, each -> each.diskBytes() >> 10, 512));
    }

    /// The classes that have gained the most objects, as a hint at the cause of a leak.
    static List<Growth> ofClasses(List<Sample> samples) {
        return samples.getLast().objects().keySet().stream()
                .map(name -> of(name, samples, each -> each.count(name), 50))
                .filter(each -> !each.isLevel())
                .sorted(Comparator.comparingLong(each -> each.before - each.after))
                .limit(10)
                .toList();
    }

    private static Growth of(String name, List<Sample> samples, ToLongFunction<Sample> value, long tolerance) {
        int half = samples.size() / 2;
        long before = median(samples.subList(0, half), value);
        return new Growth(name, before, median(samples.subList(half, samples.size()), value), tolerance);
    }

    private static long median(List<Sample> samples, ToLongFunction<Sample> value) {
        return samples.stream().mapToLong(value).sorted().toArray()[samples.size() / 2];
    }

    boolean isLevel() {
        return after - before <= tolerance;
    }

    @Override
    public String toString() {
        return "%s: %,d, then %,d".formatted(name, before, after);
    }
}
