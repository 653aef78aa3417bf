package dev.rumor.consul;

import dev.rumor.api.NodeApi;
import dev.rumor.consul.agent.AgentCommands;
import dev.rumor.consul.agent.AgentHealth;
import dev.rumor.consul.agent.AgentHost;
import dev.rumor.consul.agent.AgentMetrics;
import dev.rumor.consul.agent.AgentReads;
import dev.rumor.consul.agent.AgentWrites;
import dev.rumor.consul.agent.MemberRoutes;
import dev.rumor.consul.catalog.CatalogRoutes;
import dev.rumor.consul.catalog.CatalogWrites;
import dev.rumor.consul.events.EventEndpoint;
import dev.rumor.consul.index.Indexes;
import dev.rumor.consul.kv.KvEndpoint;
import dev.rumor.consul.query.BlockingQueries;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.consul.query.Unsupported;
import dev.rumor.http.Route;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/// Combines the parts of the Consul API. Their order matters, because the first route that matches is used.
public final class ConsulRoutes {

    private ConsulRoutes() {}

    /// @param loop the HTTP event loop
    public static List<Route> of(
            NodeApi node, RouteTable.Options options, AgentHost host, Indexes indexes, ScheduledExecutorService loop) {
        RouteTable routes = new RouteTable(node, options);
        BlockingQueries queries = new BlockingQueries(loop, indexes);
        // Keys and events
        new KvEndpoint(options, indexes).addTo(routes, queries);
        new EventEndpoint(node).addTo(routes, queries);

        // Services and members
        CatalogRoutes.addTo(routes, queries, options.datacenter());
        CatalogWrites.addTo(routes);
        AgentWrites.addTo(routes);
        AgentReads.addTo(routes, options.datacenter());
        AgentHealth.addTo(routes);
        MemberRoutes.addTo(routes, options.datacenter(), host.dns());

        // The daemon itself
        AgentCommands.addTo(routes, host, node.authenticator().isPresent());
        routes.get("/agent/metrics", request -> AgentMetrics.answer(request, host));

        Unsupported.addTo(routes);
        return routes.routes();
    }
}
