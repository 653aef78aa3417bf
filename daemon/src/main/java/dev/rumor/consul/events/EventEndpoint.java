package dev.rumor.consul.events;

import dev.rumor.api.NodeApi;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.consul.index.IndexKind;
import dev.rumor.consul.index.PortableNumbering;
import dev.rumor.consul.query.BlockingQueries;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.QueryResult;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.consul.syntax.JsonBytes;
import dev.rumor.http.ApiResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// Serves `/v1/event`. Used on the HTTP event loop only.
public final class EventEndpoint {

    /// Distinguishes the events that several nodes fire in the same millisecond.
    private static final int RANDOM_BITS = 12;

    private final RecentEvents recent;
    private long lastIndex;

    public EventEndpoint(NodeApi node) {
        this.recent = new RecentEvents(node);
    }

    public void addTo(RouteTable routes, BlockingQueries queries) {
        routes.write(
                "PUT",
                "/event/fire/**",
                UserEvent.MAX_PAYLOAD_BYTES,
                request -> ApiResponse.after(request.session().ready(), ready -> fire(request)));
        routes.get("/event/list", request -> list(request, queries));
    }

    private ApiResponse fire(ConsulRequest request) {
        long millis = System.currentTimeMillis() - TimeUnit.SECONDS.toMillis(PortableNumbering.EPOCH_SECOND);
        lastIndex = Math.max(lastIndex, millis << RANDOM_BITS)
                + ThreadLocalRandom.current().nextInt(2, 1 << RANDOM_BITS);
        UserEvent event = new UserEvent(
                UserEvent.idOf(lastIndex),
                request.name(),
                request.body(),
                request.parameter("node"),
                request.parameter("service"),
                request.parameter("tag"));
        event.check();
        byte[] json = JsonBytes.of(event::write);
        CompletableFuture<Boolean> listed = recent.expect(event);
        return ApiResponse.after(
                request.session().broadcast(UserEvent.TOPIC, json, Wait.local()),
                stored -> ApiResponse.after(listed, _ -> new ApiResponse.Full(200, ApiResponse.JSON, Map.of(), json)));
    }

    private ApiResponse list(ConsulRequest request, BlockingQueries queries) {
        request.require(Rights.Action.READ, UserEvent.TOPIC);
        String name = request.parameter("name");
        return queries.answer(request, new BlockingQueries.Query() {
            @Override
            public CompletableFuture<BlockingQueries.Reading> read(IndexKind kind) {
                return recent.list().thenApply(all -> select(all, name));
            }

            @Override
            public long id() {
                return name.hashCode();
            }

            @Override
            public boolean hasExactIndex() {
                return true;
            }
        });
    }

    private BlockingQueries.Reading select(List<UserEvent> all, String name) {
        List<UserEvent> events = all.stream()
                .filter(each -> name.isEmpty() || each.name().equals(name))
                .toList();
        byte[] body = JsonBytes.of(json -> {
            json.writeStartArray();
            events.forEach(each -> each.write(json));
            json.writeEndArray();
        });
        long index = events.isEmpty() ? 1 : events.getLast().index();
        return new BlockingQueries.Reading(
                QueryResult.json(body, new ContentVersion(index, index, index)), () -> recent.awaitChange(all));
    }
}
