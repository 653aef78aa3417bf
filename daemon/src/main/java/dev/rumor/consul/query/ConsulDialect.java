package dev.rumor.consul.query;

import dev.rumor.client.security.Rights;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.Dialect;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// How Consul's clients send tokens and expect errors.
public record ConsulDialect(Optional<Rights> loopbackRights) implements Dialect {

    public static final String TEXT = "text/plain; charset=utf-8";

    /// Consul never answers 401.
    @Override
    public ApiResponse.Full render(HttpError error) {
        int status = error.status() == 401 ? 403 : error.status();
        return ApiResponse.of(status, TEXT, error.headers(), String.valueOf(error.getMessage()));
    }

    @Override
    public boolean acceptsAnyParameter() {
        return true;
    }

    /// Consul uses the first token that is not empty, and ignores other schemes such as the password of a proxy.
    @Override
    public @Nullable String authorization(HttpHeaders headers, Map<String, List<String>> parameters) {
        String parameter = parameters.getOrDefault("token", List.of("")).getFirst();
        String token = parameter.isEmpty() ? headers.get("x-consul-token", "") : parameter;
        String bearer = "Bearer ";
        String header = token.isEmpty() ? headers.get(HttpHeaderNames.AUTHORIZATION, "") : bearer + token;
        return header.regionMatches(true, 0, bearer, 0, bearer.length()) ? header : null;
    }

    /// The health indicator of Spring Cloud Consul sends these two requests without its token, and without parameters.
    ///
    /// A discovery client must get an error instead, or it would drop all its targets. Watchers send parameters.
    /// Traefik polls without any, but uses the Go library. The remaining clients get no index to wait for.
    @Override
    public Optional<ApiResponse.Full> answerForStranger(
            Route route, HttpHeaders headers, Map<String, List<String>> parameters) {
        boolean isDiscovery = !Set.of("token").containsAll(parameters.keySet())
                || headers.get(HttpHeaderNames.USER_AGENT, "").startsWith("Go-http-client");
        return switch (route.toString()) {
            case "/v1/status/leader" -> withheld("\"\"");
            case "/v1/catalog/services" -> isDiscovery ? Optional.empty() : withheld("{}");
            default -> Optional.empty();
        };
    }

    private static Optional<ApiResponse.Full> withheld(String json) {
        return Optional.of(
                ApiResponse.of(200, ApiResponse.JSON, Map.of("X-Consul-Results-Filtered-By-Acls", "true"), json));
    }

    @Override
    public String tokenAdvice() {
        return "use the bearer value of a token file as the Consul token, see 'rumor access'; or allow programs on"
                + " this host with --consul-loopback-rights";
    }

    @Override
    public String pathAdvice(List<Route> routes) {
        return "this port serves kv, txn, agent, catalog, health, status and event of the Consul API under /v1";
    }
}
