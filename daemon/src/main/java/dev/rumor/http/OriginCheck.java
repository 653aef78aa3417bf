package dev.rumor.http;

import dev.rumor.client.ErrorCode;
import dev.rumor.settings.HttpHosts;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Protects the node from malicious web pages that a user opens in a browser.
///
/// When a page of another origin sends a write request, the browser adds the headers `Origin` and
/// `Sec-Fetch-Site`. With DNS rebinding, an attacker avoids these headers: the host name of the page resolves to
/// the address of this node. Therefore the `Host` header must contain an IP address, a name without a dot
/// (attackers cannot register these), or a configured name.
///
/// A foreign page cannot see the response to a read, so reads are answered. But they must not make it a user of a key,
/// which would affect deployments.
final class OriginCheck {

    private static final String LOCALHOST = "localhost";

    /// A host and an optional port (RFC 9110, section 7.2).
    private static final Pattern HOST = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[\\w.~%!$&'()*+,;=-]*)(:[0-9]*)?");

    private static final Pattern ORIGIN = Pattern.compile("https?://(.+)");

    private static final AsciiString FETCH_SITE = AsciiString.cached("sec-fetch-site");

    private final Set<String> hostNames;

    /// The last `Host` header that was valid and trusted. Nearly all requests have the same one. Used on the HTTP
    /// event loop only.
    private String knownHost = LOCALHOST;

    /// @param hostNames configured host names, in lower case
    OriginCheck(Set<String> hostNames) {
        this.hostNames = hostNames;
    }

    /// The error for a missing, repeated or invalid `Host` header (RFC 9112, section 3.2), or null.
    HttpError invalidHost(HttpRequest request) {
        List<String> hosts = request.headers().getAll(HttpHeaderNames.HOST);
        if (hosts.size() > 1 || hosts.isEmpty() && request.protocolVersion().compareTo(HttpVersion.HTTP_1_1) >= 0) {
            return HttpError.invalid("a request must have exactly one Host header, not " + hosts.size());
        }
        boolean isValid = hosts.isEmpty()
                || hosts.getFirst().equals(knownHost)
                || HOST.matcher(hosts.getFirst()).matches();
        return isValid ? null : HttpError.invalid("invalid Host header: it must be host[:port]");
    }

    /// The host of an absolute URL replaces the header (RFC 9112, section 3.2.2), so all checks apply to it.
    static void replaceHost(HttpHeaders headers, String authority) {
        if (!HOST.matcher(authority).matches() || hostName(authority).isEmpty()) {
            throw HttpError.invalid("invalid host in the URL: it must be host[:port]");
        }
        headers.set(HttpHeaderNames.HOST, authority);
    }

    /// Call this after [#invalidHost].
    ///
    /// @throws HttpError if the request must be rejected
    void check(HttpHeaders headers, boolean isWrite) {
        String host = headers.get(HttpHeaderNames.HOST, "");
        if (!host.equals(knownHost) && !isTrustedHost(hostName(host))) {
            throw new HttpError(
                    HttpResponseStatus.MISDIRECTED_REQUEST,
                    ErrorCode.DENIED,
                    "unknown host name: use an IP address, or add the name to --http-hosts");
        }
        knownHost = host;
        if (isWrite) {
            checkWrite(headers, host);
        } else if (mayBeForeign(headers, host)) {
            headers.set(ApiRequest.INSPECT, "true");
        }
    }

    /// The site "none" includes redirects from the address bar, and what Chromium prefetches for any page. Over plain
    /// HTTP, browsers send the header only to some loopback addresses.
    private static boolean mayBeForeign(HttpHeaders headers, String host) {
        String site = headers.get(FETCH_SITE);
        return site == null ? isBrowser(headers) && !hasOwnReferer(headers, host) : !site.equals("same-origin");
    }

    /// A page cannot remove these headers. PowerShell sends only the first one, and Node.js only the second one.
    private static boolean isBrowser(HttpHeaders headers) {
        return headers.get(HttpHeaderNames.USER_AGENT, "").startsWith("Mozilla/")
                && headers.contains(HttpHeaderNames.ACCEPT_LANGUAGE);
    }

    private static boolean hasOwnReferer(HttpHeaders headers, String host) {
        return headers.get(HttpHeaderNames.REFERER, "").matches("https?://" + Pattern.quote(host) + "/.*");
    }

    private void checkWrite(HttpHeaders headers, String host) {
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        String site = headers.get(FETCH_SITE, "none");
        if (origin != null && !isSameOrigin(origin, host) && !isOwnPageBehindProxy(origin, site)) {
            throw new HttpError(
                    ErrorCode.DENIED,
                    "web pages of another origin must not write data; a reverse proxy must forward the Host header"
                            + " with its port (nginx: proxy_set_header Host $http_host)");
        } else if (!site.equals("none") && !site.equals("same-origin")) {
            throw new HttpError(ErrorCode.DENIED, "web pages of another site must not write data");
        }
    }

    /// A proxy may have replaced `Host`, but the browser has compared the origins itself, and no page can set
    /// `Sec-Fetch-Site`. DNS rebinding also passes this comparison, so the page needs a trusted host name.
    private boolean isOwnPageBehindProxy(String origin, String site) {
        Matcher page = ORIGIN.matcher(origin);
        return site.equals("same-origin") && page.matches() && isTrustedHost(hostName(page.group(1)));
    }

    private boolean isTrustedHost(String name) {
        return !name.contains(".") && !name.contains(":")
                || NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name)
                || name.endsWith("." + LOCALHOST)
                || name.equals(HttpHosts.ANY_DAEMON)
                || hostNames.contains(name);
    }

    /// Removes the port, the brackets of an IPv6 address, and the trailing dot of an absolute name.
    private static String hostName(String host) {
        String name = host.strip().toLowerCase(Locale.ROOT).replaceFirst(":[0-9]*$", "");
        if (name.startsWith("[") && name.endsWith("]")) {
            return name.substring(1, name.length() - 1);
        }
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }

    private static boolean isSameOrigin(String origin, String host) {
        return origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host);
    }
}
