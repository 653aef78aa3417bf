package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.wire.Sha256;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;

/// The dashboard and the OpenAPI description, which are resources of the program.
final class StaticPages {

    /// The JVM initializes this class at the first request, so a node whose pages nobody opens does not load them.
    private static final class Pages {
        private static final ApiResponse DASHBOARD = page(resource("ui/index.html"));
        private static final ApiResponse OPEN_API = ApiResponse.ok("application/yaml", resource("openapi.yaml"));
    }

    ApiResponse dashboard(ApiRequest request) {
        return Pages.DASHBOARD;
    }

    ApiResponse openApi(ApiRequest request) {
        return Pages.OPEN_API;
    }

    private static ApiResponse page(String html) {
        return ApiResponse.of(
                200, "text/html; charset=utf-8", Map.of("content-security-policy", contentSecurityPolicy(html)), html);
    }

    /// Allows only the import map of the page, the files of this node, and connections to it. Trusted types forbid
    /// scripts to insert text as markup.
    private static String contentSecurityPolicy(String html) {
        return "default-src 'none'; script-src 'self' " + importMapHash(html)
                + "; require-trusted-types-for 'script'; style-src 'self'"
                + "; img-src data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    }

    private static String importMapHash(String html) {
        String openingTag = "<script type=\"importmap\">";
        int start = html.indexOf(openingTag) + openingTag.length();
        String content = html.substring(start, html.indexOf("</script>", start));
        byte[] digest = Sha256.newDigest().digest(content.getBytes(UTF_8));
        return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    }

    private static String resource(String name) {
        try (InputStream in = StaticPages.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
