package dev.rumor.net;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LineBasedFrameDecoder;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpVersion;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Sends one HTTP request, and reads only the status and the location of the response.
///
/// Netty's decoder refuses every ambiguous head, because a proxy must know where a message ends. A check reads no
/// body and never reuses its connection, so it can accept the answers of shell scripts and small devices.
@NullMarked
public final class HttpCheckExchange extends CheckExchange {

    private static final int MAX_LINE_BYTES = 64 << 10;
    private static final int MAX_HEAD_BYTES = 1 << 20;
    private static final String TOO_LARGE = "the head of the answer exceeds 1 MiB, or one of its lines 64 KiB";
    private static final Pattern STATUS = Pattern.compile("(?i)HTTP/\\d(?:\\.\\d)?\\s+([1-9]\\d\\d)(?:\\s|$)");
    private static final String LOCATION = "location:";

    /// Zero before the status line.
    private int code;

    private int headBytes;
    private String location = "";
    private @Nullable CheckRedirect redirect;

    public HttpCheckExchange(CheckDefinition check) {
        super(check);
    }

    /// The next request, if the check follows the answer. Call this after the result.
    ///
    /// @throws IllegalArgumentException with a sentence for the user if the location is invalid
    public Optional<CheckDefinition> redirected() {
        return Optional.ofNullable(redirect).map(each -> each.apply(check));
    }

    @Override
    void begin(ChannelPipeline pipeline) {
        pipeline.addLast(new HttpRequestEncoder(), new LineBasedFrameDecoder(MAX_LINE_BYTES, true, true));
        pipeline.addLast(new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf line) {
                if (isFinished()) {
                    context.close();
                } else {
                    read(line.toString(StandardCharsets.ISO_8859_1));
                }
            }
        });
        pipeline.writeAndFlush(request());
    }

    private FullHttpRequest request() {
        URI url = URI.create(URI.create(check.target()).toASCIIString());
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        byte[] body = check.body().getBytes(StandardCharsets.UTF_8);
        FullHttpRequest request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(check.method()),
                url.getRawQuery() == null ? path : path + "?" + url.getRawQuery(),
                Unpooled.wrappedBuffer(body));
        HttpHeaders headers = request.headers()
                .set("Host", url.getRawAuthority().replaceFirst(".*@", ""))
                .set("User-Agent", "Rumor health check")
                .set("Accept", "*/*");
        int userEnd = url.getAuthority().lastIndexOf('@');
        if (userEnd >= 0) {
            String user = url.getAuthority().substring(0, userEnd);
            byte[] credentials = (user.contains(":") ? user : user + ":").getBytes(StandardCharsets.UTF_8);
            headers.set("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        check.headers().forEach((name, values) -> headers.set(name, encode(values)));
        // The headers of the definition must not turn the body into a second request.
        headers.remove("Transfer-Encoding").remove("Content-Length").set("Connection", "close");
        if (body.length > 0 || !request.method().equals(HttpMethod.GET)) {
            headers.setInt("Content-Length", body.length);
        }
        return request;
    }

    /// Netty writes one byte for each character.
    private static List<String> encode(List<String> values) {
        return values.stream()
                .map(value -> new String(value.strip().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
                .toList();
    }

    private void read(String line) {
        headBytes += line.length() + 2;
        if (headBytes > MAX_HEAD_BYTES) {
            fail(TOO_LARGE);
        } else if (line.isEmpty()) {
            endHead();
        } else if (code == 0) {
            readStatus(line.trim());
        } else if (location.isEmpty() && line.regionMatches(true, 0, LOCATION, 0, LOCATION.length())) {
            location = line.substring(LOCATION.length()).trim();
        }
    }

    private void readStatus(String line) {
        Matcher status = STATUS.matcher(line);
        if (status.lookingAt()) {
            code = Integer.parseInt(status.group(1));
        } else if (!line.isEmpty()) {
            fail("the answer is not valid HTTP");
        }
    }

    private void endHead() {
        String output = "HTTP status " + code;
        if (code < 200 && code != 101) {
            code = 0; // the final answer follows
            location = "";
        } else if (code / 100 == 2) {
            finish(CheckStatus.PASSING, output);
        } else if (code == 429) {
            finish(CheckStatus.WARNING, output);
        } else if (!CheckRedirect.CODES.contains(code) || location.isEmpty()) {
            fail(output);
        } else if (check.followsRedirects()) {
            redirect = new CheckRedirect(code, location);
            fail(output);
        } else {
            fail(output + "; this check follows no redirects");
        }
    }

    @Override
    void closed() {
        if (code == 0) {
            super.closed();
        } else {
            fail("the answer lacks the empty line after its headers");
        }
    }

    @Override
    void broken(Throwable thrown) {
        if (thrown instanceof TooLongFrameException) {
            fail(TOO_LARGE);
        } else {
            super.broken(thrown);
        }
    }
}
