package dev.rumor.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.client.text.Utf8;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The URL in a request line. Its text is UTF-8, with or without percent-encoding: curl sends a query as the user
/// has typed it.
@NullMarked
final class RequestTarget {

    private static final Pattern ABSOLUTE = Pattern.compile("(?is)https?://([^/?#]*)/?(.*)");

    /// Netty reads a request line with one character for each byte. This decoder does the same for encoded bytes.
    private static final QueryStringDecoder.Builder BYTES =
            QueryStringDecoder.builder().charset(ISO_8859_1).semicolonIsNormalChar(true);

    private final @Nullable String authority;
    private final QueryStringDecoder url;

    private RequestTarget(@Nullable String authority, String pathAndQuery) {
        this.authority = authority;
        this.url = BYTES.build(pathAndQuery);
    }

    static RequestTarget parse(String target) {
        if (!target.startsWith("/")) {
            Matcher absolute = ABSOLUTE.matcher(target);
            if (absolute.matches()) {
                return new RequestTarget(absolute.group(1), "/" + absolute.group(2));
            }
        }
        return new RequestTarget(null, target);
    }

    /// The host and port of an absolute URL.
    Optional<String> authority() {
        return Optional.ofNullable(authority);
    }

    /// @throws IllegalArgumentException if the percent-encoding is invalid
    String path() {
        return text(url.path());
    }

    /// @throws IllegalArgumentException if the percent-encoding is invalid
    Map<String, List<String>> parameters() {
        if (url.uri().indexOf('%') < 0 && isAscii(url.uri())) {
            return url.parameters();
        }
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        url.parameters()
                .forEach((name, values) -> parameters.put(
                        text(name), values.stream().map(RequestTarget::text).toList()));
        return parameters;
    }

    private static String text(String bytes) {
        return isAscii(bytes)
                ? bytes
                : Utf8.decode(bytes.getBytes(ISO_8859_1))
                        .orElseThrow(() -> HttpError.invalid("the URL is not valid UTF-8"));
    }

    private static boolean isAscii(String bytes) {
        for (int k = 0; k < bytes.length(); k++) {
            if (bytes.charAt(k) > Byte.MAX_VALUE) {
                return false;
            }
        }
        return true;
    }
}
