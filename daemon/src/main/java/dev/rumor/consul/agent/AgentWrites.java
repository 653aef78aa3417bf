package dev.rumor.consul.agent;

import dev.rumor.api.NodeException;
import dev.rumor.api.Services;
import dev.rumor.api.Services.OtherChecks;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.consul.definitions.DefinitionJson;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.consul.syntax.GoSyntax;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Changes the instances and checks of this member.
public record AgentWrites(ConsulRequest request, Services services, boolean isUnknown404) {

    public static void addTo(RouteTable routes) {
        add(routes, "service/register", AgentWrites::register);
        add(routes, "service/deregister/**", agent -> agent.services.deregister(agent.id()));
        add(routes, "service/maintenance/**", agent -> agent.maintenance(agent.id()));
        add(routes, "maintenance", agent -> agent.maintenance(""));
        add(routes, "check/register", AgentWrites::addCheck);
        add(routes, "check/deregister/**", agent -> agent.services.removeCheck(agent.id()));
        add(routes, "check/pass/**", agent -> agent.report(CheckStatus.PASSING));
        add(routes, "check/warn/**", agent -> agent.report(CheckStatus.WARNING));
        add(routes, "check/fail/**", agent -> agent.report(CheckStatus.CRITICAL));
        add(routes, "check/update/**", AgentWrites::update);
    }

    private static void add(RouteTable routes, String path, Function<AgentWrites, CompletableFuture<?>> write) {
        routes.put("/agent/" + path, request -> {
            try {
                AgentWrites agent = new AgentWrites(
                        request, request.reader().services(), routes.options().isUnknown404());
                return ApiResponse.after(write.apply(agent), _ -> RouteTable.EMPTY);
            } catch (IllegalArgumentException invalid) {
                throw HttpError.invalid(String.valueOf(invalid.getMessage()));
            }
        });
    }

    private String id() {
        if (request.name().isEmpty()) {
            throw HttpError.invalid("missing id: use /v1" + request.route().replace("**", "ID"));
        }
        return request.name();
    }

    private CompletableFuture<?> register() {
        String flag = "replace-existing-checks";
        String value = request.parameter(flag);
        boolean replaces = request.has(flag) && (value.isEmpty() || GoSyntax.flag(flag, value));
        ServiceDefinition service = DefinitionJson.service(JsonFields.parse(request.body()));
        return services.register(service, replaces ? OtherChecks.REMOVE : OtherChecks.KEEP);
    }

    private CompletableFuture<?> addCheck() {
        CheckDefinition check = DefinitionJson.check(JsonFields.parse(request.body()));
        if (check.name().isEmpty()) {
            throw HttpError.invalid("a separate check needs the field 'Name'");
        }
        return ifUnknown(services.addCheck(check), "ServiceID \"%.300s\" does not exist", check.serviceId());
    }

    private CompletableFuture<?> report(CheckStatus status) {
        return report(status, request.parameter("note"));
    }

    private CompletableFuture<?> update() {
        JsonFields json = JsonFields.parse(request.body());
        return report(CheckStatus.parse(json.text("Status")), json.text("Output"));
    }

    private CompletableFuture<?> report(CheckStatus status, String output) {
        String format = isUnknown404
                ? "Unknown check ID \"%.300s\". Ensure that the check ID is passed, not the check name."
                : "CheckID \"%.300s\" does not have associated TTL";
        return ifUnknown(services.updateCheck(id(), status, output), format, id());
    }

    /// Consul keeps the first reason if the maintenance is enabled again.
    private CompletableFuture<?> maintenance(String id) {
        boolean isEnabled = GoSyntax.flag("enable", request.parameter("enable"));
        return services.local().thenCompose(local -> {
            Optional<String> earlier = local.checks().stream()
                    .filter(check -> check.isMaintenance()
                            && !check.isDraining()
                            && check.serviceId().equals(id))
                    .map(CheckState::notes)
                    .findFirst();
            return services.maintenance(id, isEnabled, earlier.orElse(request.parameter("reason")));
        });
    }

    /// Uses the status and the words of Consul, by which a client can recognise that it must register again.
    private CompletableFuture<?> ifUnknown(CompletableFuture<Void> write, String format, String id) {
        return write.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                NodeException.of(failure).code() == ErrorCode.NOT_KNOWN
                        ? HttpError.withStatus(isUnknown404 ? 404 : 500, format.formatted(id))
                        : failure));
    }
}
