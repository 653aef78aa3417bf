package dev.rumor.consul.query;

import dev.rumor.http.HttpError;
import java.util.List;

/// Explains the parts of the Consul API that Rumor does not provide.
public final class Unsupported {

    public static final String LOCKS =
            "sessions and locks need consensus, which Rumor does not have; keep Consul for programs that use them";

    public static final String CAS =
            "cas needs consensus, which Rumor does not have; --consul-local-cas allows a check on"
                    + " this node only, with which writers on two nodes can both succeed";

    private Unsupported() {}

    public static HttpError error(String explanation) {
        return HttpError.withStatus(501, "not implemented: " + explanation);
    }

    public static void addTo(RouteTable routes) {
        add(routes, LOCKS, "/session");
        add(routes, "Rumor has its own tokens and rights; use 'rumor access'", "/acl", "/agent/token");
        add(
                routes,
                "Rumor has no service mesh and no configuration entries",
                "/connect",
                "/config",
                "/discovery-chain",
                "/agent/connect",
                "/catalog/connect",
                "/catalog/gateway-services",
                "/health/connect",
                "/health/ingress");
        add(routes, "Rumor has no servers and no Raft; use 'rumor status'", "/operator");
        add(routes, "Rumor has no Raft snapshots; use 'rumor export' and 'rumor import'", "/snapshot");
        add(routes, "Rumor has no prepared queries; use /v1/health/service/NAME", "/query");
        add(routes, "Rumor has no network coordinates", "/coordinate");
        add(routes, "a request cannot merge clusters; start the daemon with --seeds", "/agent/join");
        add(routes, "use the log of the daemon", "/agent/monitor");
    }

    private static void add(RouteTable routes, String explanation, String... paths) {
        RouteTable.Handler refuse = request -> {
            throw error(explanation);
        };
        for (String path : paths) {
            for (String pattern : List.of(path, path + "/**")) {
                routes.getFiltered(pattern, refuse);
                for (String method : List.of("PUT", "POST", "DELETE")) {
                    routes.withBody(method, pattern, RouteTable.MAX_BODY_BYTES, refuse);
                }
            }
        }
    }
}
