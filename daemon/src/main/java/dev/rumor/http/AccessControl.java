package dev.rumor.http;

import dev.rumor.client.security.Rights;
import dev.rumor.security.NodeSecurity;
import dev.rumor.net.Sockets;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Encrypts connections and identifies clients, if the node uses security. The same port serves HTTPS and plain
/// HTTP, so that health checks and programs on the same host need no certificate.
final class AccessControl {

    /// The rights of a client that has not been identified.
    static final Rights ANONYMOUS = new Rights("anonymous", List.of());

    private static final String BEARER = "Bearer ";
    private static final int HANDSHAKE_MILLIS = 5_000;

    private final NodeSecurity security;

    /// @param security null if the node does not use security
    AccessControl(NodeSecurity security) {
        this.security = security;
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

    /// Returns the current rights of the client that has sent the request.
    ///
    /// @throws HttpError if the client may not use the route
    Rights authenticate(Channel channel, Router.Match match) {
        Route.Access access = match.route().access();
        if (security == null || access == Route.Access.OPEN) {
            return anonymousRights();
        }
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null && !Sockets.isSameHost(channel.localAddress(), channel.remoteAddress())) {
            throw needsHttps(match);
        }
        if (access == Route.Access.ENCRYPTED) {
            return ANONYMOUS;
        }
        return match.request()
                .header("authorization")
                .map(this::rightsOfHeader)
                .or(() -> Optional.ofNullable(tls)
                        .flatMap(handler ->
                                security.rightsOfCertificate(handler.engine().getSession())))
                .orElseThrow(() ->
                        unauthorized("this node requires a token: send the header 'Authorization: Bearer VALUE' with"
                                + " the bearer value of a token file, see 'rumor token'"));
    }

    private Rights rightsOfHeader(String header) {
        if (!header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            throw unauthorized("invalid Authorization header: it must be 'Bearer VALUE'");
        }
        return security.rightsOfBearer(header.substring(BEARER.length()).strip())
                .orElseThrow(() -> unauthorized("unknown token: it is not in the access file of this node"));
    }

    /// Only pages are redirected. A program that followed a redirect would continue to send its token unencrypted.
    private static HttpError needsHttps(Router.Match match) {
        String message = "requests from other hosts must use https:// on the same port";
        return match.request()
                .header("host")
                .filter(host -> match.route().access() == Route.Access.ENCRYPTED)
                .map(host -> new HttpError(
                        HttpResponseStatus.TEMPORARY_REDIRECT.code(),
                        message,
                        Map.of("location", "https://" + host + match.route())))
                .orElseGet(() -> HttpError.of(HttpResponseStatus.FORBIDDEN, message));
    }

    private static HttpError unauthorized(String message) {
        return new HttpError(
                HttpResponseStatus.UNAUTHORIZED.code(), message, Map.of("www-authenticate", "Bearer realm=\"rumor\""));
    }
}
