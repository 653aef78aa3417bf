package dev.rumor.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import java.util.Date;
import org.jspecify.annotations.NullMarked;

/// Creates Netty's messages for responses.
@NullMarked
final class Responses {

    private static final AsciiString TYPE_OPTIONS = AsciiString.cached("x-content-type-options");
    private static final AsciiString NO_SNIFF = AsciiString.cached("nosniff");
    private static final AsciiString RESOURCE_POLICY = AsciiString.cached("cross-origin-resource-policy");
    private static final AsciiString SAME_ORIGIN = AsciiString.cached("same-origin");
    private static final AsciiString PROXY_BUFFERING = AsciiString.cached("x-accel-buffering");

    /// All names are constants. Values are validated, because some contain text of the request.
    private static final HttpHeadersFactory HEADERS =
            DefaultHttpHeadersFactory.headersFactory().withNameValidation(false);

    private record FormattedDate(long second, AsciiString text) {}

    /// All responses of one second share the text.
    private static volatile FormattedDate latestDate = new FormattedDate(-1, AsciiString.EMPTY_STRING);

    private Responses() {}

    /// @param isHead whether the request has the method `HEAD`, whose response has no body
    static HttpResponse full(ApiResponse.Full response, boolean isHead) {
        HttpHeaders headers = commonHeaders(response.type());
        response.headers().forEach(headers::add);
        headers.addInt(HttpHeaderNames.CONTENT_LENGTH, response.body().length);
        return new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(response.status()),
                isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(response.body()),
                headers,
                EmptyHttpHeaders.INSTANCE);
    }

    static HttpResponse streamHead(ApiResponse.Streamed response, boolean isChunked) {
        HttpHeaders headers = commonHeaders(response.type());
        response.headers().forEach(headers::add);
        if (isChunked) {
            headers.add(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        if (response.isEndless()) {
            // By default, nginx delays the events until its buffer is full.
            headers.add(PROXY_BUFFERING, "no");
        }
        return new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, headers);
    }

    /// The response to `HEAD` for a streamed body, whose length is unknown.
    static HttpResponse withoutStream(String type) {
        return new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.OK,
                Unpooled.EMPTY_BUFFER,
                commonHeaders(type),
                EmptyHttpHeaders.INSTANCE);
    }

    private static AsciiString date() {
        long now = System.currentTimeMillis();
        FormattedDate date = latestDate;
        if (date.second() != now / 1000) {
            date = new FormattedDate(now / 1000, new AsciiString(DateFormatter.format(new Date(now))));
            latestDate = date;
        }
        return date.text();
    }

    /// Without a charset, some libraries decode lines as Latin-1, or guess.
    private static HttpHeaders commonHeaders(String type) {
        boolean hasLines = type.equals(ApiResponse.EVENT_STREAM) || type.equals(ApiResponse.JSON_LINES);
        return HEADERS.newHeaders()
                .add(HttpHeaderNames.DATE, date())
                .add(HttpHeaderNames.CONTENT_TYPE, hasLines ? type + "; charset=utf-8" : type)
                .add(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .add(TYPE_OPTIONS, NO_SNIFF)
                .add(RESOURCE_POLICY, SAME_ORIGIN);
    }
}
