package dev.rumor.http;

import dev.rumor.api.Authenticator;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.security.Rights;
import dev.rumor.net.Sockets;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Encrypts connections and identifies clients, if the node uses security. The same port serves HTTPS and plain
/// HTTP, so that health checks and programs on the same host need no certificate.
final class AccessControl {

    /// The rights of a client that has not been identified.
    static final Rights ANONYMOUS = new Rights("anonymous", List.of());

    private static final String BEARER = "Bearer ";
    private static final int HANDSHAKE_MILLIS = 5_000;

    private final Authenticator security;
    private final Dialect dialect;

    /// @param security null if the node does not use security
    AccessControl(Authenticator security, Dialect dialect) {
        this.security = security;
        this.dialect = dialect;
    }

    void addEncryption(Channel channel) {
        if (security == null) {
            return;
        }
        channel.pipeline().addFirst(new OptionalSslHandler(security.httpsContext()) {
            @Override
            protected SslHandler newSslHandler(ChannelHandlerContext context, SslContext tls) {
                SslHandler handler = super.newSslHandler(context, tls);
                handler.setHandshakeTimeoutMillis(HANDSHAKE_MILLIS);
                return handler;
            }
        });
    }

    Rights anonymousRights() {
        return security == null ? Rights.ALL : ANONYMOUS;
    }

    /// @throws HttpError if the route needs HTTPS, and the connection does not use it
    void checkEncryption(Channel channel, Route route, HttpRequest request) {
        if (security != null
                && route.access() != Route.Access.OPEN
                && channel.pipeline().get(SslHandler.class) == null
                && !Sockets.isSameHost(channel.localAddress(), channel.remoteAddress())) {
            throw needsHttps(route, request.headers().get(HttpHeaderNames.HOST));
        }
    }

    /// The header with the credentials, or null if the route needs none.
    String authorization(Router.Match request) {
        return needsCredentials(request.route())
                ? dialect.authorization(request.headers(), request.queryParameters())
                : null;
    }

    private boolean needsCredentials(Route route) {
        return security != null && route.access() == Route.Access.AUTHENTICATED;
    }

    /// Returns the current rights of the client that has sent a request.
    ///
    /// @param authorization the header of this name, or null
    /// @throws HttpError if the client may not use the route
    Rights authenticate(Channel channel, Route route, String authorization) {
        if (!needsCredentials(route)) {
            return anonymousRights();
        }
        return Optional.ofNullable(authorization)
                .map(this::rightsOfHeader)
                .or(() -> rightsOfConnection(channel))
                .orElseThrow(() -> unauthorized(
                        hasCertificate(channel)
                                ? "this node does not accept the client certificate: it is expired, revoked or from"
                                        + " another authority, or it names no client of the access file"
                                : "this node requires a token: " + dialect.tokenAdvice()));
    }

    private static boolean hasCertificate(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls != null && !Certificates.remote(tls.engine().getSession()).isEmpty();
    }

    /// See [Authenticator#delayOfWrites].
    Optional<CompletableFuture<Void>> delay(Route route, Rights client) {
        return route.isWrite() && needsCredentials(route) ? security.delayOfWrites(client) : Optional.empty();
    }

    /// Empty if the request has a token, even an invalid one, or gets rights from its connection.
    Optional<ApiResponse.Full> answerForStranger(Channel channel, Router.Match request, String authorization) {
        return needsCredentials(request.route())
                        && authorization == null
                        && rightsOfConnection(channel).isEmpty()
                ? dialect.answerForStranger(request.route(), request.headers(), request.queryParameters())
                : Optional.empty();
    }

    private Optional<Rights> rightsOfConnection(Channel channel) {
        return Optional.ofNullable(channel.pipeline().get(SslHandler.class))
                .flatMap(
                        handler -> security.rightsOfCertificate(handler.engine().getSession()))
                .or(() -> dialect.loopbackRights().filter(rights -> isLoopback(channel)));
    }

    private static boolean isLoopback(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote
                && remote.getAddress().isLoopbackAddress();
    }

    private Rights rightsOfHeader(String header) {
        if (!header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            throw unauthorized("invalid Authorization header: it must be 'Bearer VALUE'");
        }
        // In the other order, the grants could arrive between the two calls.
        boolean mayLackGrants = security.mayLackGrants();
        return security.rightsOfBearer(header.substring(BEARER.length()).strip())
                .orElseThrow(() -> mayLackGrants
                        ? new HttpError(ErrorCode.NOT_READY, Handshake.NOT_READY)
                        : unauthorized("unknown token: it is revoked or expired,"
                                + " or has neither a grant nor a line in the access file"));
    }

    /// Only pages are redirected. A program that followed a redirect would continue to send its token unencrypted.
    private static HttpError needsHttps(Route route, String host) {
        String message = "requests from other hosts must use https:// on the same port";
        return host != null && route.access() == Route.Access.ENCRYPTED
                ? new HttpError(
                        HttpResponseStatus.TEMPORARY_REDIRECT,
                        ErrorCode.DENIED,
                        message,
                        Map.of("location", "https://" + host + route))
                : new HttpError(ErrorCode.DENIED, message);
    }

    private static HttpError unauthorized(String message) {
        return new HttpError(
                HttpResponseStatus.UNAUTHORIZED,
                ErrorCode.DENIED,
                message,
                Map.of("www-authenticate", "Bearer realm=\"rumor\""));
    }
}
