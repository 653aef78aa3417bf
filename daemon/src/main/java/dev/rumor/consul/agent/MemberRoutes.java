package dev.rumor.consul.agent;

import static dev.rumor.consul.syntax.JsonShape.NUMBER;
import static dev.rumor.consul.syntax.JsonShape.TEXT;
import static dev.rumor.consul.syntax.JsonShape.TEXTS;
import static dev.rumor.consul.syntax.JsonShape.TEXT_MAP;

import dev.rumor.api.Catalog;
import dev.rumor.client.Address;
import dev.rumor.client.CatalogMember;
import dev.rumor.consul.catalog.CatalogShapes;
import dev.rumor.consul.catalog.RowSelection;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.consul.syntax.JsonShape;
import dev.rumor.consul.syntax.ObjectShape;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.Worker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Describes the members as Consul agents: `/agent/self`, `/agent/members` and `/status`.
public final class MemberRoutes {

    /// Nomad places jobs with services only at 1.8 or later. The tag `rumor` has the real one.
    private static final String CONSUL_VERSION = "1.21.0";

    private static final int ALIVE = 1;
    private static final int FAILED = 4;

    private MemberRoutes() {}

    public static void addTo(RouteTable routes, String datacenter, Optional<Address> dns) {
        JsonShape<CatalogMember> member = member(datacenter);
        add(routes, "/agent/self", self(datacenter, member, dns), Catalog::self);
        routes.getFiltered("/agent/members", request -> members(request, member));
        // go-micro chooses the first of its agents that answers this path.
        add(
                routes,
                "/agent/host",
                new JsonShape.MapOf<>(TEXT_MAP),
                catalog -> Map.of("Host", Map.of("hostname", catalog.self().name())));
        // Every node accepts writes, so each one is the leader for its clients.
        add(routes, "/status/leader", TEXT, catalog -> address(catalog.self()));
        add(routes, "/status/peers", TEXTS, catalog -> List.of(address(catalog.self())));
    }

    private static <T> void add(RouteTable routes, String path, JsonShape<T> shape, Function<Catalog, T> part) {
        routes.get(
                path,
                request -> ApiResponse.after(
                        request.session().services().catalog(),
                        catalog -> Worker.RESPONSES.respond(() -> shape.response(part.apply(catalog)))));
    }

    private static ApiResponse members(ConsulRequest request, JsonShape<CatalogMember> member) {
        RowSelection selection = RowSelection.of(request);
        JsonShape<List<CatalogMember>> list = new JsonShape.ListOf<>(member);
        return ApiResponse.after(
                request.session().services().catalog(),
                catalog -> selection
                        .worker()
                        .respond(() -> list.response(selection.filtered(member, catalog.members().stream()))));
    }

    private static String address(CatalogMember member) {
        return new Address(member.address(), member.port()).toString();
    }

    private static JsonShape<CatalogMember> member(String datacenter) {
        return new ObjectShape<CatalogMember>()
                .text("Name", CatalogMember::name)
                .text("Addr", CatalogMember::address)
                .field("Port", NUMBER, CatalogMember::port)
                .field("Tags", TEXT_MAP, member -> tags(member, datacenter))
                .field("Status", NUMBER, member -> member.isAbsent() ? FAILED : ALIVE)
                .constant("ProtocolMin", "1")
                .constant("ProtocolMax", "5")
                .constant("ProtocolCur", "2")
                .constant("DelegateMin", "2")
                .constant("DelegateMax", "5")
                .constant("DelegateCur", "4");
    }

    private static Map<String, String> tags(CatalogMember member, String datacenter) {
        return Map.of(
                "role",
                "node",
                "dc",
                datacenter,
                "id",
                CatalogShapes.nodeId(member),
                "build",
                CONSUL_VERSION + ":rumor",
                "rumor",
                member.version(),
                "segment",
                "",
                "vsn",
                "2");
    }

    private static JsonShape<CatalogMember> self(
            String datacenter, JsonShape<CatalogMember> member, Optional<Address> dns) {
        JsonShape<CatalogMember> config = new ObjectShape<CatalogMember>()
                .text("Datacenter", _ -> datacenter)
                .text("PrimaryDatacenter", _ -> datacenter)
                .text("NodeName", CatalogMember::name)
                .text("NodeID", CatalogShapes::nodeId)
                .text("Revision", self -> "rumor-" + self.version())
                .constant("Server", "false")
                .text("Version", _ -> CONSUL_VERSION);
        return new ObjectShape<CatalogMember>()
                .field("Config", config, self -> self)
                .field("DebugConfig", debugConfig(dns), self -> self)
                .field("Member", member, self -> self)
                .field("Stats", new JsonShape.MapOf<>(TEXT_MAP), MemberRoutes::stats)
                .field("Meta", TEXT_MAP, CatalogShapes::nodeMeta);
    }

    /// Nomad reads from these fields that it must place no job with a service mesh here. The port -1 means "off".
    private static JsonShape<CatalogMember> debugConfig(Optional<Address> dns) {
        List<String> listeners =
                dns.map(each -> List.of("tcp://" + each, "udp://" + each)).orElse(List.of());
        return new ObjectShape<CatalogMember>()
                .text("AdvertiseAddrLAN", CatalogMember::address)
                .constant("ConnectEnabled", "false")
                .field("DNSAddrs", TEXTS, _ -> listeners)
                .text("DNSDomain", _ -> "consul.")
                .field("DNSPort", NUMBER, _ -> dns.map(Address::port).orElse(-1))
                .constant("GRPCPort", "-1")
                .constant("GRPCTLSPort", "-1");
    }

    private static Map<String, Map<String, String>> stats(CatalogMember self) {
        return Map.of(
                "consul", Map.of("server", "false", "known_servers", "1", "leader_addr", address(self)),
                "rumor", Map.of("version", self.version()));
    }
}
