package dev.rumor.consul.agent;

import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;

/// Serves `consul reload`, `consul leave` and `consul force-leave`. Each needs the right `admin`.
public final class AgentCommands {

    private AgentCommands() {}

    public static void addTo(RouteTable routes, AgentHost host, boolean isSecured) {
        routes.put("/agent/reload", request -> reload(request, host));
        routes.put("/agent/leave", request -> leave(request, host, isSecured));
        routes.put("/agent/force-leave/**", request -> evict(request.reader(), request.name(), isSecured));
    }

    private static ApiResponse reload(ConsulRequest request, AgentHost host) {
        request.require(Rights.Action.ADMIN, "");
        return ApiResponse.after(host.reload().get(), errors -> {
            if (!errors.isEmpty()) {
                throw HttpError.withStatus(500, String.join("\n", errors));
            }
            return RouteTable.EMPTY;
        });
    }

    /// An agent also leaves before a reboot, and returns with its services and its maintenance. `rumor leave` would
    /// delete both.
    private static ApiResponse leave(ConsulRequest request, AgentHost host, boolean isSecured) {
        request.require(Rights.Action.ADMIN, "");
        if (!isSecured && !request.http().client().isOnThisHost()) {
            throw new HttpError(ErrorCode.DENIED, "without security, only a program on its host can stop the daemon");
        }
        request.http()
                .answered()
                .thenRun(() -> host.stop().accept(request.http().client()));
        return RouteTable.EMPTY;
    }

    /// A bearer value cannot sign an eviction. The other members would ignore it, so it must not look like a success.
    private static ApiResponse evict(Session session, String name, boolean isSecured) {
        if (name.isEmpty()) {
            throw HttpError.invalid("missing name: use /v1/agent/force-leave/NODE");
        } else if (isSecured) {
            throw new HttpError(
                    ErrorCode.DENIED,
                    "with security, an eviction needs a signature; use 'rumor evict NAME --token-file FILE'");
        }
        return ApiResponse.after(session.evict(name, false, "", false), _ -> RouteTable.EMPTY);
    }
}
