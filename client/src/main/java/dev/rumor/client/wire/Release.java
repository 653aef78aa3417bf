package dev.rumor.client.wire;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The releases of clients and daemons that work together.
@NullMarked
public final class Release {

    /// The release of this code. A client needs a daemon that is at least as new as itself.
    public static final String CURRENT = "0.8";

    /// A daemon serves the clients of the previous release, so that hosts can upgrade their daemons first.
    public static final String OLDEST_CLIENT = "0.7";

    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    private Release() {}

    /// Compares the first two numbers. A version without them, as of a build in an IDE, is not older than any release.
    public static boolean isBefore(String version, String release) {
        return rank(version) < rank(release);
    }

    private static int rank(String version) {
        Matcher numbers = NUMBERS.matcher(version);
        return numbers.lookingAt()
                ? Integer.parseInt(numbers.group(1)) * 10_000 + Integer.parseInt(numbers.group(2))
                : Integer.MAX_VALUE;
    }
}
