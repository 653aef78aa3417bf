package dev.rumor.trial.consul;

import dev.rumor.bench.MedianAndRange;
import java.util.Locale;
import java.util.function.DoublePredicate;
import java.util.stream.IntStream;

/// A row of the result, in Markdown.
///
/// @param isMet false if the target is missed, or if the measurement has failed
record Row(String text, boolean isMet) {

    static final String HEADER = """
        | Measurement | Rumor | Compared with | Ratio | Target | Met |
        |---|---|---|---|---|---|""";

    /// A condition for the median of the ratios, or for the median of Rumor.
    record Target(String text, boolean isRatio, DoublePredicate condition) {

        static Target ratioAtLeast(double limit) {
            return new Target("ratio ≥ " + plain(limit), true, ratio -> ratio >= limit);
        }

        static Target ratioAtMost(double limit) {
            return new Target("ratio ≤ " + plain(limit), true, ratio -> ratio <= limit);
        }

        static Target atMost(double limit, String unit) {
            return new Target("≤ " + plain(limit) + " " + unit, false, value -> value <= limit);
        }

        private static String plain(double number) {
            return String.valueOf(number).replaceFirst("\\.0$", "");
        }
    }

    static Row of(String name, double[] rumor, Target target) {
        return of(name, cell(rumor), "", "", target, MedianAndRange.of(rumor).median());
    }

    /// Each ratio is computed from the figures of one round.
    static Row of(String name, double[] rumor, String otherName, double[] other, Target target) {
        double[] ratios = IntStream.range(0, rumor.length)
                .mapToDouble(round -> rumor[round] / other[round])
                .toArray();
        double median = MedianAndRange.of(target.isRatio() ? ratios : rumor).median();
        return of(name, cell(rumor), otherName + ": " + cell(other), cell(ratios), target, median);
    }

    /// A behaviour instead of a figure.
    static Row outcome(String name, String rumor, String consul, String target) {
        boolean isMet = rumor.equals(target);
        return new Row(line(name, rumor, "Consul: " + consul, "", target, isMet ? "yes" : "**no**"), isMet);
    }

    static Row failed(String name, String reason) {
        String text = reason.replaceAll("\\s+", " ").replace('`', '\'').replace("|", "\\|");
        return new Row(line(name, "failed: `" + text + "`", "", "", "", "**no**"), false);
    }

    private static Row of(String name, String rumor, String other, String ratio, Target target, double median) {
        boolean isMet = target.condition().test(median);
        return new Row(line(name, rumor, other, ratio, target.text(), isMet ? "yes" : "**no**"), isMet);
    }

    private static String line(String... cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    private static String cell(double[] rounds) {
        MedianAndRange spread = MedianAndRange.of(rounds);
        String number = spread.median() < 10 ? "%.2f" : spread.median() < 100 ? "%.1f" : "%,.0f";
        return String.format(
                Locale.ROOT, number + " (" + number + "–" + number + ")", spread.median(), spread.min(), spread.max());
    }
}
