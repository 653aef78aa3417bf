package dev.rumor.consul.syntax;

import dev.rumor.api.RegexLimits;
import dev.rumor.http.HttpError;
import java.util.function.Predicate;

/// Compiles the regular expressions in query parameters.
public final class BoundedRegex {
    private static final RegexLimits LIMITS = new RegexLimits(512, 1000, 256);

    private BoundedRegex() {}

    /// The result tests whether a text contains a match.
    ///
    /// @param parameter the name of the query parameter, for the error
    public static Predicate<String> compile(String parameter, String regex) {
        String subject = "invalid " + parameter + ": the regular expression ";
        return LIMITS.compile(regex, problem -> HttpError.invalid(subject + problem))::test;
    }
}
