package dev.rumor.net;

import dev.rumor.client.CheckDefinition;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Derives the next request of a check from a redirect, like the HTTP client of Go. But another origin gets neither
/// the headers, the body nor the TLS server name, and a later redirect does not restore them.
///
/// @param location has one character for each byte of the header
@NullMarked
record CheckRedirect(int code, String location) {

    static final Set<Integer> CODES = Set.of(301, 302, 303, 307, 308);

    /// @throws IllegalArgumentException with a sentence that omits the location, which can contain a secret
    CheckDefinition apply(CheckDefinition from) {
        boolean repeats = code >= 307;
        CheckDefinition next = target(from)
                .withMethod(repeats || from.method().equals("HEAD") ? from.method() : "GET")
                .withFollowRedirects(true)
                .withSkipVerify(from.skipVerify());
        if (CheckTls.isUsedBy(from) != CheckTls.isUsedBy(next)
                || !from.endpoint().equals(next.endpoint())) {
            return next;
        }
        return next.withHeaders(from.headers())
                .withBody(repeats ? from.body() : "")
                .withTlsServerName(from.tlsServerName());
    }

    private CheckDefinition target(CheckDefinition from) {
        try {
            return CheckDefinition.http(resolve(URI.create(from.target())));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the location of a redirect must be an HTTP or HTTPS URL of at most 2048 characters", e);
        }
    }

    /// [URI#resolve] predates RFC 3986: it drops the last segment for an empty path, and keeps `..` above the root.
    private String resolve(URI base) {
        String reference = CheckUrls.escapeHeader(location).replaceFirst("#.*", "");
        if (reference.isEmpty() || reference.startsWith("?")) {
            return base.toString().replaceFirst(reference.isEmpty() ? "#.*" : "[?#].*", "") + reference;
        }
        URI resolved = base.resolve(reference);
        return (reference.contains("./") ? resolved.normalize() : resolved)
                .toString()
                .replaceFirst("^(\\w+://[^/?]*)(?:/\\.\\.(?![^/?]))++", "$1");
    }
}
