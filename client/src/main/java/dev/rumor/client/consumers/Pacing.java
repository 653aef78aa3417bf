package dev.rumor.client.consumers;

import dev.rumor.client.ServiceLimits;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The settings of a job that restarts its program in turns, see `docs/guides/restarts.md`.
///
/// @param restarts the name of a service, or the id of an instance
/// @param limit see [#parseLimit]
/// @param timeout for the command `reload`
/// @param confirmTimeout for the command `confirm`, and again for the health checks
/// @param confirms whether the job has that command
@NullMarked
public record Pacing(
        String restarts, String limit, Duration drain, Duration timeout, Duration confirmTimeout, boolean confirms) {

    /// @throws IllegalArgumentException with a sentence for the user
    public Pacing {
        parseName(restarts);
        parseLimit(limit);
        drain = bounded(drain);
        timeout = bounded(timeout);
        confirmTimeout = bounded(confirmTimeout);
    }

    private static Duration bounded(Duration time) {
        return time.isNegative() || time.compareTo(ServiceLimits.MAX_DURATION) > 0 ? ServiceLimits.MAX_DURATION : time;
    }

    public static String parseName(String text) {
        if (text.isEmpty() || text.length() > ServiceLimits.MAX_ID) {
            throw new IllegalArgumentException("must be the name of a service or the id of an instance, with 1 to "
                    + ServiceLimits.MAX_ID + " characters");
        }
        return text;
    }

    public static String parseLimit(String text) {
        if (!text.matches("[1-9][0-9]{0,8}|([1-9][0-9]?|100)%")) {
            throw new IllegalArgumentException("must be a number of instances such as 2, or a share from 1% to 100%");
        }
        return text;
    }

    /// The longest turn that can succeed.
    public Duration longestTurn() {
        return drain.plus(timeout).plus(confirmTimeout.multipliedBy(confirms ? 2 : 1));
    }

    /// How many of these instances can have a turn: a share is rounded down, but to at least one.
    public int limitOf(int instances) {
        int number = Integer.parseInt(limit.replace("%", ""));
        return limit.endsWith("%") ? Math.max(1, (int) ((long) instances * number / 100)) : number;
    }
}
