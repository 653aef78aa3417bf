package dev.rumor.consul;

import com.google.re2j.PatternSyntaxException;
import dev.rumor.http.HttpError;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Compiles the regular expressions of clients. RE2/J matches in linear time, but does not limit the compilation.
final class BoundedRegex {

    private static final int MAX_LENGTH = 512;
    private static final int MAX_INSTRUCTIONS = 1000;
    private static final int MAX_ESTIMATE = 50_000;

    /// The compiler of RE2/J recurses for each optional repetition in `{MIN,MAX}`.
    private static final int MAX_OPTIONAL = 256;

    private static final Pattern REPETITION = Pattern.compile("(\\)|\\\\E)?\\{(?:(\\d+),)?(\\d+),?}");
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[msU]*i");

    /// RE2/J loops forever when it folds the case of U+1C80 to U+1C88, also within a range.
    private static final Pattern HIGH_CHARACTER = Pattern.compile("[^\\x00-\\x{1c7f}]|\\\\x\\{");

    private BoundedRegex() {}

    /// The result tests whether a text contains a match.
    ///
    /// @param parameter the name of the query parameter, for the error
    static Predicate<String> compile(String parameter, String regex) {
        String subject = "invalid " + parameter + ": the regular expression ";
        if (regex.length() > MAX_LENGTH) {
            throw HttpError.invalid(subject + "is longer than " + MAX_LENGTH + " characters");
        }
        if (IGNORES_CASE.matcher(regex).find() && HIGH_CHARACTER.matcher(regex).find()) {
            throw HttpError.invalid(subject + "must not combine (?i) with \\x{...} or with characters above U+1C7F");
        }
        if (estimateInstructions(regex) > MAX_ESTIMATE) {
            throw HttpError.invalid(subject + "has too many counted repetitions; use * or +");
        }
        if (optionalRepetitions(regex) > MAX_OPTIONAL) {
            throw HttpError.invalid(subject + "has more than " + MAX_OPTIONAL + " optional repetitions; use * or +");
        }
        try {
            var compiled = com.google.re2j.Pattern.compile(regex);
            if (compiled.programSize() > MAX_INSTRUCTIONS) {
                throw HttpError.invalid(subject + "needs more than " + MAX_INSTRUCTIONS + " instructions; use * or +");
            }
            return text -> compiled.matcher(text).find();
        } catch (PatternSyntaxException e) {
            throw HttpError.invalid(subject + "is malformed: " + e.getDescription());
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
