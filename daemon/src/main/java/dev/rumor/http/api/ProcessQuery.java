package dev.rumor.http.api;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.HttpError;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The parameters that describe the process of a consumer, or of a watch with a name.
///
/// @param resumes whether the process has had an earlier stream
/// @param timeMillis on the clock of the process; empty if it uses no leases
@NullMarked
record ProcessQuery(ClientProcess process, boolean resumes, Optional<Long> timeMillis) {

    /// A little less than 2^53, so that a JSON number also holds the end of the lease exactly.
    private static final long MAX_TIME = 9_000_000_000_000_000L;

    private static final long MAX_PID = 0xFFFF_FFFFL;
    private static final Pattern ID = Pattern.compile("(?!0{16})[0-9a-f]{16}");
    private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,18}");

    /// For a request that opens a stream. A cache is always temporary.
    static ProcessQuery ofStream(ApiRequest request, boolean isTemporary) {
        Optional<Long> earlier = id(request);
        Optional<Long> time = time(request);
        boolean isCache = KeyEndpoint.flag(request, "cache");
        if (isCache && time.isEmpty()) {
            throw HttpError.invalid("a cache needs a lease, so the parameter 'cache' needs 'time'");
        }
        var process = new ClientProcess(
                earlier.orElseGet(ClientProcess::newId),
                "",
                isTemporary || isCache,
                integer(request, "pid", 0, MAX_PID).orElse(0L),
                ClientProcess.Lease.of(time.isPresent(), isCache));
        return new ProcessQuery(process, earlier.isPresent(), time);
    }

    /// Behind a load balancer, another daemon would otherwise count the request for its own consumer of that name.
    static long acknowledgingProcess(ApiRequest request) {
        return id(request)
                .orElseThrow(() -> HttpError.invalid(
                        "the parameter 'process' is missing; pass the value of the header Rumor-Process"));
    }

    static Optional<Long> time(ApiRequest request) {
        return integer(request, "time", -MAX_TIME, MAX_TIME);
    }

    private static Optional<Long> id(ApiRequest request) {
        return request.parameter("process").map(text -> requireId(text, "the parameter 'process'"));
    }

    static long requireId(String text, String subject) {
        return parseId(text)
                .orElseThrow(() -> HttpError.invalid(
                        subject + " must be the value of the header Rumor-Process, not '" + text + "'"));
    }

    static Optional<Long> parseId(String text) {
        return Optional.of(text).filter(ID.asMatchPredicate()).map(HexFormat::fromHexDigitsToLong);
    }

    private static Optional<Long> integer(ApiRequest request, String name, long min, long max) {
        return request.parameter(name)
                .map(text -> Optional.of(text)
                        .filter(INTEGER.asMatchPredicate())
                        .map(Long::valueOf)
                        .filter(value -> value >= min && value <= max)
                        .orElseThrow(() -> HttpError.invalid("the parameter '" + name + "' must be an integer from "
                                + min + " to " + max + ", not '" + text + "'")));
    }

    /// The value of the header `Rumor-Process`.
    String header() {
        return HexFormat.of().toHexDigits(process.id());
    }
}
