package dev.rumor.consul;

import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Rights;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.time.Duration;

/// Serves `consul reload`, `consul leave` and `consul force-leave`. Each needs the right `admin`.
final class AgentCommands {

    private static final Duration HANDOVER = Duration.ofSeconds(30);

    private AgentCommands() {}

    static void addTo(ConsulRoutes routes, AgentHost host) {
        routes.put("/agent/reload", request -> reload(request, host));
        routes.put("/agent/leave", request -> leave(request, host));
        routes.put("/agent/force-leave/**", request -> evict(request.session(), request.name()));
    }

    private static ApiResponse reload(ConsulRequest request, AgentHost host) {
        request.require(Rights.Action.ADMIN);
        return ApiResponse.after(host.reload().get(), errors -> {
            if (!errors.isEmpty()) {
                throw HttpError.withStatus(500, String.join("\n", errors));
            }
            return ConsulRoutes.EMPTY;
        });
    }

    /// The only member has no cluster to leave, so it stops and keeps its data.
    private static ApiResponse leave(ConsulRequest request, AgentHost host) {
        request.require(Rights.Action.ADMIN);
        return ApiResponse.after(request.session().overview(), cluster -> {
            if (cluster.members().size() > 1 || !request.http().client().isOnThisHost()) {
                return ApiResponse.after(request.session().leave(HANDOVER), _ -> ConsulRoutes.EMPTY);
            }
            request.http().answered().thenRun(host.stop());
            return ConsulRoutes.EMPTY;
        });
    }

    /// A bearer value cannot sign an eviction. The other members would ignore it, so it must not look like a success.
    private static ApiResponse evict(Session session, String name) {
        if (name.isEmpty()) {
            throw HttpError.invalid("missing name: use /v1/agent/force-leave/NODE");
        }
        return ApiResponse.after(session.evict(name, false, "", true), preview -> {
            if (preview.needsMajority()) {
                throw new HttpError(
                        ErrorCode.DENIED,
                        "with security, an eviction needs a signature; use 'rumor evict NAME --token-file FILE'");
            }
            return ApiResponse.after(session.evict(name, false, "", false), _ -> ConsulRoutes.EMPTY);
        });
    }
}
