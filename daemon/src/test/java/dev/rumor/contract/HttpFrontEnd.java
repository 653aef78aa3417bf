package dev.rumor.contract;

import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.Address;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// @param bearer empty without security
record HttpFrontEnd(HttpClient client, Address address, String bearer) implements FrontEnd {

    HttpFrontEnd(Address address, String bearer) {
        this(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(), address, bearer);
    }

    HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address + "/v1/" + path));
        return bearer.isEmpty() ? request : request.header("Authorization", "Bearer " + bearer);
    }

    Stream<String> lines(HttpRequest.Builder request) {
        HttpResponse<Stream<String>> response =
                client.sendAsync(request.build(), BodyHandlers.ofLines()).join();
        if (response.statusCode() >= 400) {
            JsonNode problem = json(response.body().collect(Collectors.joining()));
            throw new Failure(
                    ErrorCode.valueOf(problem.get("code").asString().toUpperCase(Locale.ROOT)),
                    problem.get("detail").asString());
        }
        return response.body();
    }

    JsonNode object(HttpRequest.Builder request) {
        return json(lines(request).toList().getFirst());
    }

    static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("%2F", "/");
    }

    private static String parameter(Wait wait) {
        return "wait="
                + (wait.quorum() == Wait.Quorum.COUNT
                        ? wait.members()
                        : wait.quorum().name().toLowerCase(Locale.ROOT));
    }

    private static String text(JsonNode value) {
        return value.get("key").asString() + "=" + value.path("value").asString();
    }

    @Override
    public RecordId write(KeyChange change, Wait wait) {
        String ttl = change.ttl().isZero() ? "" : "ttl=" + change.ttl().toSeconds() + "s&";
        HttpRequest.Builder request = request("keys/" + encode(change.key()) + "?" + ttl + parameter(wait));
        change.expected()
                .ifPresent(id -> request.header(id.isEmpty() ? "If-None-Match" : "If-Match", id.isEmpty() ? "*" : id));
        return RecordId.parse(object(
                        change.value() == null
                                ? request.DELETE()
                                : request.PUT(BodyPublishers.ofByteArray(change.value())))
                .get("id")
                .asString());
    }

    @Override
    public Optional<String> get(String key) {
        try {
            return Optional.of(lines(request("keys/" + encode(key))).collect(Collectors.joining()));
        } catch (Failure failure) {
            if (failure.code == ErrorCode.NOT_KNOWN) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    @Override
    public List<String> list(String prefix) {
        return lines(request("keys?prefix=" + encode(prefix)))
                .map(line -> text(json(line)))
                .toList();
    }

    @Override
    public List<String> watch(String prefix, String cursor, Runnable whenLive) {
        HttpRequest.Builder request = request("keys?prefix=" + encode(prefix)).header("Accept", "text/event-stream");
        try (Stream<String> lines = lines(cursor.isEmpty() ? request : request.header("Last-Event-ID", cursor))) {
            Iterator<JsonNode> events = lines.filter(line -> line.startsWith("data: "))
                    .map(line -> json(line.substring("data: ".length())))
                    .filter(event -> !event.has("reset"))
                    .iterator();
            List<String> seen = new ArrayList<>();
            for (JsonNode event = events.next(); !event.has("cursor"); event = events.next()) {
                seen.add(text(event));
            }
            whenLive.run();
            seen.add(text(events.next()));
            return seen;
        }
    }

    @Override
    public RecordId broadcast(String topic, String payload, Wait wait) {
        HttpRequest.Builder request = request("broadcast?topic=" + encode(topic) + "&" + parameter(wait));
        return RecordId.parse(
                object(request.POST(BodyPublishers.ofString(payload))).get("id").asString());
    }

    @Override
    public String readFirst(String cursor) {
        return object(request("records?after=" + encode(cursor))).get("payload").asString();
    }

    @Override
    public int receipts(RecordId id) {
        return object(request("status/" + id)).get("stored").asInt();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
