package dev.rumor.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Random lines that resemble real text and contain difficult cases: many scripts, empty and repeated lines,
/// control characters, CR before LF, and sometimes a line of 100 KiB. The same seed returns the same lines.
record TestLines(List<String> lines) {

    private static final int LONG_LINE_CHARS = 100 << 10;

    private static final List<String> WORDS = List.of(
            "rumour",
            "naïve",
            "Straße",
            "λόγος",
            "слух",
            "שמועה",
            "إشاعة",
            "अफ़वाह",
            "謠言",
            "うわさ",
            "소문",
            "e\u0301",
            "👩‍🚀",
            "𝔤𝔬𝔰",
            "\uFFFD",
            "\u2028",
            "\"quoted\"",
            "back\\slash",
            "</script>",
            "%s",
            "$HOME");

    private static final List<String> CONTROLS =
            List.of("\u0000", "\t", "\u0007", "\u001b[31mred", "\u000b", "\u007f", "\u0085", "a\rb", "\r");

    static TestLines of(long seed, int count) {
        RandomGenerator random = new SplittableRandom(seed);
        return new TestLines(IntStream.range(0, count)
                .mapToObj(number -> number % 1_700 == 42 ? longLine(random) : line(random))
                .toList());
    }

    private static String line(RandomGenerator random) {
        int kind = random.nextInt(20);
        return switch (kind) {
            case 0 -> "";
            case 1, 2, 3 -> "a repeated line";
            case 4 -> words(random) + CONTROLS.get(random.nextInt(CONTROLS.size())) + words(random);
            case 5 -> words(random) + "\r";
            default -> words(random);
        };
    }

    private static String words(RandomGenerator random) {
        return random.ints(1 + random.nextInt(8), 0, WORDS.size())
                .mapToObj(WORDS::get)
                .collect(Collectors.joining(" "));
    }

    private static String longLine(RandomGenerator random) {
        // Each char needs at least one byte.
        StringBuilder text = new StringBuilder();
        while (text.length() < LONG_LINE_CHARS) {
            text.append(words(random)).append(' ');
        }
        return text.toString();
    }

    /// Writes the lines with an LF between them.
    ///
    /// @param end the text after the last line: an LF, or nothing
    Path write(Path file, String end) {
        try {
            return Files.writeString(file, String.join("\n", lines) + end);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Adds these lines with the ids that `rumor broadcast` has printed.
    void addTo(Records records, List<String> ids) {
        for (int i = 0; i < ids.size(); i++) {
            records.add(ids.get(i), lines.get(i));
        }
    }
}
