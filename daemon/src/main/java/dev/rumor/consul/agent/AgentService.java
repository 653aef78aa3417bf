package dev.rumor.consul.agent;

import dev.rumor.api.Catalog;
import dev.rumor.api.Services;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.catalog.CatalogShapes;
import dev.rumor.consul.index.ContentHash;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Serves `/agent/service/ID`. A request with the current `hash` of the definition waits until it changes.
///
/// @param deadline the end of the wait, in [System#nanoTime]
record AgentService(ConsulRequest request, String datacenter, long deadline) {

    static ApiResponse answer(ConsulRequest request, String datacenter) {
        // Without this check, a client that deregisters with GET would read the 404 as "already removed".
        if (request.name().matches("register|(deregister|maintenance)/.*")) {
            throw HttpError.withStatus(405, "method GET not allowed: use PUT");
        }
        long nanos = request.parameter("hash").isEmpty() ? 0 : request.waitNanos();
        return new AgentService(request, datacenter, System.nanoTime() + nanos).read();
    }

    private ApiResponse read() {
        return AgentReads.read(
                request,
                agent -> agent.local().services().stream()
                        .filter(each -> each.id().equals(request.name()))
                        .findFirst()
                        .map(service -> answerOrWait(service, agent.catalog()))
                        .orElseThrow(() -> new HttpError(
                                ErrorCode.NOT_KNOWN,
                                "unknown service ID: /v1/agent/services lists those of this member")));
    }

    private ApiResponse answerOrWait(ServiceDefinition service, Catalog since) {
        String hash = Long.toHexString(ContentHash.add(0, CatalogShapes.AGENT_SERVICE.encode(service)));
        if (hash.equals(request.parameter("hash")) && deadline - System.nanoTime() > 0) {
            // The wait begins on the event loop, where the server cancels it if the client has gone.
            return ApiResponse.after(CompletableFuture.completedFuture(service.name()), name -> await(name, since));
        }
        byte[] body = AgentReads.serviceShape(datacenter)
                .text("ContentHash", _ -> hash)
                .encode(service);
        return new ApiResponse.Full(200, ApiResponse.JSON, Map.of("X-Consul-Contenthash", hash), body);
    }

    /// A client that may only register the service does not have it in its catalogue.
    private ApiResponse await(String name, Catalog since) {
        Services services = request.session().services();
        CompletableFuture<Catalog> change = request.rights().allows(Rights.Action.DISCOVER, name)
                ? services.awaitChange(since, name)
                : services.awaitChange(since);
        return ApiResponse.longPoll(
                change.completeOnTimeout(since, deadline - System.nanoTime(), TimeUnit.NANOSECONDS), _ -> read());
    }
}
