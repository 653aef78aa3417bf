package dev.rumor.http;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.wire.Release;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Lets a client state the oldest daemon that it can use. This is a parameter and not a header, because each earlier
/// release refuses an unknown parameter before it acts.
@NullMarked
public final class RequiredRelease {

    static final String PARAMETER = "requires";

    /// For each response.
    public static final Map<String, String> HEADER = Map.of("rumor-release", Release.CURRENT);

    private RequiredRelease() {}

    /// @throws HttpError if this daemon is older
    static void check(String release) {
        if (!release.matches("[0-9]{1,3}\\.[0-9]{1,3}")) {
            throw HttpError.invalid("the parameter '" + PARAMETER + "' must be a release such as " + Release.CURRENT);
        } else if (Release.isBefore(Release.CURRENT, release)) {
            throw new HttpError(
                    ErrorCode.NEEDS_UPGRADE,
                    "the daemon runs Rumor " + Release.CURRENT + ", but this client needs " + release
                            + " or newer; upgrade the daemon first");
        }
    }
}
