package dev.rumor.consul.query;

import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.syntax.GoDuration;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.HttpError;
import java.time.Duration;
import java.util.List;

/// A request that has passed the rules that all paths share.
///
/// @param route the pattern of the path
public record ConsulRequest(String route, ApiRequest http, Session session) {

    private static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    /// The text that has matched the `**` of the route; may be empty.
    public String name() {
        return http.pathParameters().isEmpty() ? "" : http.pathParameters().getFirst();
    }

    /// Whether the parameter is present, whatever its value.
    public boolean has(String parameter) {
        return http.queryParameters().containsKey(parameter);
    }

    /// The first value; empty if the parameter is absent.
    public String parameter(String name) {
        return http.parameter(name).orElse("");
    }

    public List<String> parameters(String name) {
        return http.queryParameters().getOrDefault(name, List.of());
    }

    /// An unsigned 64-bit number; 0 if the parameter is absent.
    public long unsigned(String name) {
        try {
            return has(name) ? Long.parseUnsignedLong(parameter(name)) : 0;
        } catch (NumberFormatException invalid) {
            throw HttpError.invalid("invalid " + name + ": use a number from 0 to " + Long.toUnsignedString(-1));
        }
    }

    /// For how long a blocking query is held.
    public long waitNanos() {
        Duration wait = parameter("wait").isEmpty()
                ? DEFAULT_WAIT
                : GoDuration.parse(parameter("wait"))
                        .orElseThrow(() -> HttpError.invalid("invalid wait time: use a unit, as in 55s or 5m"));
        return Math.min((wait.isPositive() ? wait : DEFAULT_WAIT).toNanos(), MAX_WAIT.toNanos());
    }

    public byte[] body() {
        return http.body();
    }

    public WriteNote note() {
        return new WriteNote(parameter("author"), parameter("message"));
    }

    /// The session with the name that the client states, for reads of keys and the log of changes.
    public Session reader() {
        return http.readerName().map(session::named).orElseGet(session::inspecting);
    }

    /// For a request that does not reach the node, which checks all other rights.
    public void require(Rights.Action action, String subject) {
        rights().denial(action, subject).ifPresent(denial -> {
            throw new HttpError(ErrorCode.DENIED, denial);
        });
    }

    public Rights rights() {
        return http.client().rights();
    }
}
