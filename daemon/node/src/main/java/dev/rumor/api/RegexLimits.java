package dev.rumor.api;

import com.google.re2j.PatternSyntaxException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Compiles the regular expressions of clients. RE2/J matches in linear time, but does not limit the compilation.
///
/// @param maxOptional the compiler of RE2/J recurses for each optional repetition in `{MIN,MAX}`
public record RegexLimits(int maxLength, int maxInstructions, int maxOptional) {

    private static final int MAX_ESTIMATE = 50_000;

    private static final Pattern REPETITION = Pattern.compile("(\\)|\\\\E)?\\{(?:(\\d+),)?(\\d+),?}");
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[msU]*i");

    /// RE2/J loops forever when it folds the case of U+1C80 to U+1C88, also within a range.
    private static final Pattern HIGH_CHARACTER = Pattern.compile("[^\\x00-\\x{1c7f}]|\\\\x\\{");

    /// The result tests whether a text contains a match.
    ///
    /// @param failure gets the end of a sentence about the expression, such as "is malformed"
    public Predicate<CharSequence> compile(String regex, Function<String, RuntimeException> failure) {
        var compiled = program(regex, failure);
        return text -> compiled.matcher(text).find();
    }

    /// Like [#compile], for a caller that needs the size of the result.
    public com.google.re2j.Pattern program(String regex, Function<String, RuntimeException> failure) {
        if (regex.length() > maxLength) {
            throw failure.apply("is longer than " + maxLength + " characters");
        }
        if (IGNORES_CASE.matcher(regex).find() && HIGH_CHARACTER.matcher(regex).find()) {
            throw failure.apply("must not combine (?i) with \\x{...} or with characters above U+1C7F");
        }
        if (estimateInstructions(regex) > MAX_ESTIMATE) {
            throw failure.apply("has too many counted repetitions; use * or +");
        }
        if (optionalRepetitions(regex) > maxOptional) {
            throw failure.apply("has more than " + maxOptional + " optional repetitions; use * or +");
        }
        try {
            var compiled = com.google.re2j.Pattern.compile(regex);
            if (compiled.programSize() > maxInstructions) {
                throw failure.apply("needs more than " + maxInstructions + " instructions; use * or +");
            }
            return compiled;
        } catch (PatternSyntaxException e) {
            throw failure.apply("is malformed: " + e.getDescription());
        }
    }

    private static double optionalRepetitions(String regex) {
        return REPETITION
                .matcher(regex)
                .results()
                .filter(range -> range.group(2) != null)
                .mapToDouble(range -> Math.abs(Double.parseDouble(range.group(3)) - Double.parseDouble(range.group(2))))
                .sum();
    }

    /// Assumes that a repeated group contains everything before it.
    private static double estimateInstructions(String regex) {
        double size = regex.length();
        for (Matcher repetition = REPETITION.matcher(regex); repetition.find(); ) {
            double count = Math.max(1, Double.parseDouble(repetition.group(3)));
            size = repetition.group(1) == null ? size + count : size * count;
        }
        return size;
    }
}
