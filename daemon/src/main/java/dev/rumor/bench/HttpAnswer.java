package dev.rumor.bench;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// An HTTP response. Each character stands for one byte.
///
/// @param head the status line and the headers, each followed by CRLF
@NullMarked
public record HttpAnswer(String head, String body) {

    private static final int STATUS_OFFSET = "HTTP/1.1 ".length();
    private static final int MAX_QUOTED = 200;

    public int status() {
        return Integer.parseInt(head, STATUS_OFFSET, STATUS_OFFSET + 3, 10);
    }

    public Optional<String> header(String name) {
        for (int line = head.indexOf('\n') + 1; line < head.length(); line = head.indexOf('\n', line) + 1) {
            int colon = line + name.length();
            if (head.startsWith(":", colon) && head.regionMatches(true, line, name, 0, name.length())) {
                return Optional.of(
                        head.substring(colon + 1, head.indexOf('\n', colon)).strip());
            }
        }
        return Optional.empty();
    }

    /// The status and the start of the body, for an error message.
    public String summary() {
        String start = body.substring(0, Math.min(body.length(), MAX_QUOTED));
        return "status " + status() + " and '"
                + start.replaceAll("[^ -~]+", " ").strip() + "'";
    }

    /// The response as the server has sent it.
    String text() {
        return head + "\r\n" + body;
    }
}
