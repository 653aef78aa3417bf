package dev.rumor.http.api;

import dev.rumor.api.ConsumerConnection;
import dev.rumor.api.Consumers;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordId;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.json.ConsumerJson;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import dev.rumor.http.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Runs, lists and removes consumers, and shows their results.
@NullMarked
record ConsumerEndpoint(Sessions sessions, ProcessEndpoint processes, ReaderLimit readers, boolean isReadOnly) {

    /// An acknowledgement arrives on another connection than its record, and the client has no number for that one.
    private static final long ANY_CONNECTION = 0;

    List<Route> routes() {
        return List.of(
                Route.get("/v1/consumers", this::list, "host"),
                Route.write("DELETE", "/v1/consumers/*", 0, this::remove, "host"),
                Route.write(
                        "POST",
                        "/v1/consumers/*/records",
                        0,
                        this::consume,
                        Route.TOPICS,
                        "from",
                        "expire",
                        "temporary",
                        "cache",
                        "process",
                        "pid",
                        "time",
                        "current"),
                Route.write("DELETE", "/v1/consumers/*/failures", 0, this::dismiss, "host"),
                Route.write(
                        "POST",
                        "/v1/consumers/*/ack",
                        AckRequest.MAX_BODY_BYTES,
                        this::acknowledge,
                        "outcome",
                        "reason",
                        "reply",
                        "process",
                        "time"),
                Route.get("/v1/jobs", this::listJobs, "host"),
                Route.get("/v1/handling/*/*", this::handling, "within"));
    }

    private Consumers consumers(ApiRequest request) {
        return sessions.of(request).consumers();
    }

    /// The name in the path of a request that changes this consumer.
    private String nameToChange(ApiRequest request) {
        return nameToChange(request, ConsumerOptions::checkName);
    }

    private String nameToChange(ApiRequest request, UnaryOperator<String> check) {
        HttpError.requireWritable(isReadOnly, "to run or remove consumers");
        return HttpError.parse(() -> check.apply(request.pathParameters().getFirst()));
    }

    private ApiResponse consume(ApiRequest request) {
        String name = nameToChange(request);
        ProcessQuery query = ProcessQuery.ofStream(request, KeyEndpoint.flag(request, "temporary"));
        boolean isTemporary = query.process().isTemporary();
        if (isTemporary && request.parameter("expire").isPresent()) {
            throw HttpError.invalid("a temporary consumer ends with its process, so it has no 'expire'");
        }
        ConsumerOptions options = HttpError.parse(() -> {
            ConsumerOptions plain = ConsumerOptions.of(name, RecordEndpoint.topics(request))
                    .from(request.parameter("from").orElse(ReadOptions.now().from()));
            return isTemporary
                    ? plain.temporary()
                    : request.parameter("expire")
                            .map(text -> plain.expiry(expiry(text)))
                            .orElse(plain);
        });
        boolean saysCurrent = KeyEndpoint.flag(request, "current");
        processes.checkUnshared(subject(name), query);
        return new ApiResponse.WithStreamPlace(() -> open(request, options, query, saysCurrent));
    }

    private static String subject(String name) {
        return "the consumer '" + name + "'";
    }

    private static Duration expiry(String text) {
        return Quantity.parseDuration(text)
                .orElseThrow(() -> HttpError.invalid(
                        "the parameter 'expire' must be a time such as 90s or 7d, not '" + text + "'"));
    }

    /// The limit is checked first, because a refused request must not create a consumer or end its connection.
    private ApiResponse open(ApiRequest request, ConsumerOptions options, ProcessQuery query, boolean saysCurrent) {
        var connection = new ConsumerConnection(query.process(), ANY_CONNECTION, query.resumes());
        Runnable release = readers.tryAdd().orElseThrow(ReaderLimit::refusal);
        AtomicBoolean hasStream = new AtomicBoolean();
        request.answered().thenRun(() -> {
            if (!hasStream.get()) {
                release.run();
            }
        });
        return ApiResponse.after(consumers(request).open(options, connection), stream -> {
            hasStream.set(true);
            var lines = new BatchStream<>(stream, sessions, release, new ConsumerLines(stream, saysCurrent)::part);
            return new ApiResponse.Streamed(
                    ApiResponse.JSON_LINES,
                    processes.add(request, subject(options.name()), query, lines),
                    true,
                    Map.of(
                            "rumor-consumer",
                            stream.isNew() ? "created" : "continued",
                            "rumor-process",
                            query.header()));
        });
    }

    private ApiResponse acknowledge(ApiRequest request) {
        String name = nameToChange(request);
        long process = ProcessQuery.acknowledgingProcess(request);
        List<ConsumerAck> batch = AckRequest.parse(request);
        Runnable renewal = processes.prepareRenewal(request, subject(name));
        // A slow disk must not cost a lease. Only a durable consumer needs its position more than that.
        boolean skipsSave = batch.isEmpty()
                || processes
                        .find(request, subject(name))
                        .filter(each ->
                                each.isLeased() && each.query().process().isTemporary())
                        .isPresent();
        CompletableFuture<Boolean> saved =
                consumers(request).acknowledge(name, process, ANY_CONNECTION, batch, !skipsSave);
        renewal.run();
        return ApiResponse.after(
                saved, isSaved -> ApiResponse.json(new JsonObject().put("saved", isSaved || batch.isEmpty())));
    }

    private ApiResponse list(ApiRequest request) {
        return ApiResponse.after(
                consumers(request).list(request.parameter("host").orElse("*")),
                all -> Worker.RESPONSES.respond(() -> ApiResponse.json(ConsumerJson.consumers(all))));
    }

    private ApiResponse listJobs(ApiRequest request) {
        return ApiResponse.after(
                sessions.of(request).jobs().list(request.parameter("host").orElse("*")),
                all -> Worker.RESPONSES.respond(() -> ApiResponse.json(ConsumerJson.withJobs(new JsonObject(), all))));
    }

    private ApiResponse remove(ApiRequest request) {
        String name = nameToChange(request, ConsumerMessages::checkRemovedName);
        String host = request.parameter("host").orElse("");
        return ApiResponse.after(consumers(request).remove(name, host), hosts -> {
            if (hosts.isEmpty()) {
                String place = host.isEmpty() ? "this node" : host.equals("*") ? "any member" : host;
                throw new HttpError(ErrorCode.NOT_KNOWN, "there is no consumer '" + name + "' on " + place);
            }
            return ApiResponse.json(ConsumerJson.removed(hosts));
        });
    }

    private ApiResponse dismiss(ApiRequest request) {
        return ApiResponse.after(
                consumers(request)
                        .dismiss(
                                nameToChange(request), request.parameter("host").orElse("")),
                hosts -> ApiResponse.json(ConsumerJson.dismissed(hosts)));
    }

    private ApiResponse handling(ApiRequest request) {
        RecordId id = StatusEndpoint.recordId(request);
        Optional<Duration> within =
                HttpError.parse(() -> request.parameter("within").map(Quantity::parseTimeout));
        return ApiResponse.after(
                within.map(time -> consumers(request).await(id, Optional.empty(), time))
                        .orElseGet(() -> consumers(request).handling(id)),
                handling -> encode(
                        handling,
                        json -> within.isPresent()
                                ? WaitResponse.of(json, handling::orThrow)
                                : ApiResponse.json(json)));
    }

    static ApiResponse encode(Handling handling, Function<JsonObject, ApiResponse> response) {
        long bytes = handling.consumers().stream()
                .mapToLong(each ->
                        BatchStream.EVENT_BYTES + each.reply().orElse("").length())
                .sum();
        return ApiResponse.encoding(bytes, () -> response.apply(ConsumerJson.handling(handling)));
    }
}
