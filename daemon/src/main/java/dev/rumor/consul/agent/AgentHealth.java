package dev.rumor.consul.agent;

import dev.rumor.client.CheckState;
import dev.rumor.client.Labelled;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.catalog.CatalogShapes;
import dev.rumor.consul.catalog.CheckRow;
import dev.rumor.consul.query.ConsulDialect;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.consul.syntax.JsonShape;
import dev.rumor.consul.syntax.ObjectShape;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Serves `/agent/health/service`, whose status code tells a load balancer the health of this member's instances.
public final class AgentHealth {

    /// From the best to the worst.
    private enum Level implements Labelled {
        PASSING(200),
        WARNING(429),
        CRITICAL(503),
        MAINTENANCE(503);

        private final int code;

        Level(int code) {
            this.code = code;
        }

        static Level of(CheckState check) {
            return check.isMaintenance() ? MAINTENANCE : valueOf(check.status().name());
        }

        static Level worst(Stream<Level> levels) {
            return levels.max(Comparator.naturalOrder()).orElse(PASSING);
        }
    }

    /// @param checks including those of the member
    private record Instance(ServiceDefinition service, List<CheckRow> checks) {
        Level level() {
            return Level.worst(checks.stream().map(row -> Level.of(row.state())));
        }
    }

    private static final JsonShape<Instance> INSTANCE = new ObjectShape<Instance>()
            .text("AggregatedStatus", each -> each.level().label())
            .output("Service", CatalogShapes.AGENT_SERVICE, Instance::service)
            .output("Checks", new JsonShape.ListOf<>(CatalogShapes.CHECK), Instance::checks);

    private static final String NO_INSTANCE = "{\"AggregatedStatus\":\"critical\",\"Service\":null,\"Checks\":null}";

    private AgentHealth() {}

    public static void addTo(RouteTable routes) {
        routes.get("/agent/health/service/id/**", request -> {
            String id = subject(request);
            return answer(request, service -> service.id().equals(id), false);
        });
        routes.get("/agent/health/service/name/**", request -> {
            String name = subject(request);
            if (!request.rights().allows(Rights.Action.REGISTER, name)) {
                request.require(Rights.Action.DISCOVER, name);
            }
            return answer(request, service -> service.name().equalsIgnoreCase(name), true);
        });
    }

    private static String subject(ConsulRequest request) {
        if (request.name().isEmpty()) {
            throw HttpError.invalid("missing service: use /v1/agent/health/service/name/NAME or .../id/ID");
        }
        return request.name();
    }

    private static ApiResponse answer(ConsulRequest request, Predicate<ServiceDefinition> matches, boolean isList) {
        boolean isText = request.parameter("format").equals("text")
                || request.http().header("accept").orElse("").startsWith("text/plain");
        return AgentReads.read(request, agent -> {
            List<Instance> found = instances(agent, matches);
            if (found.isEmpty()) {
                return isText
                        ? ApiResponse.of(404, ConsulDialect.TEXT, Map.of(), "this member has no such instance")
                        : ApiResponse.of(404, ApiResponse.JSON, Map.of(), isList ? "[]" : NO_INSTANCE);
            }
            Level worst = Level.worst(found.stream().map(Instance::level));
            if (isText) {
                return ApiResponse.of(worst.code, ConsulDialect.TEXT, Map.of(), worst.label());
            }
            byte[] body = isList ? new JsonShape.ListOf<>(INSTANCE).encode(found) : INSTANCE.encode(found.getFirst());
            return new ApiResponse.Full(worst.code, ApiResponse.JSON, Map.of(), body);
        });
    }

    private static List<Instance> instances(AgentReads agent, Predicate<ServiceDefinition> matches) {
        Map<String, List<CheckRow>> byOwner = agent.checkRows()
                .collect(Collectors.groupingBy(row -> row.state().serviceId()));
        return agent.local().services().stream()
                .filter(matches)
                .map(service -> new Instance(
                        service,
                        Stream.of("", service.id())
                                .flatMap(owner -> byOwner.getOrDefault(owner, List.of()).stream())
                                .toList()))
                .toList();
    }
}
