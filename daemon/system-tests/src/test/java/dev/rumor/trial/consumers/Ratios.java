package dev.rumor.trial.consumers;

import dev.rumor.bench.MedianAndRange;
import java.util.stream.IntStream;

/// Compares the figures of the same rounds.
public final class Ratios {

    private Ratios() {}

    public static MedianAndRange of(double[] figures, double[] baseline) {
        return MedianAndRange.of(IntStream.range(0, figures.length)
                .mapToDouble(k -> figures[k] / baseline[k])
                .toArray());
    }

    public static String verdict(boolean isMet) {
        return isMet ? "met" : "MISSED";
    }
}
