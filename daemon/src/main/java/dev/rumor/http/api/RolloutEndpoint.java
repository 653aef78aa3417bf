package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.Rollouts;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.RolloutJson;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Starts, shows and controls staged rollouts.
@NullMarked
record RolloutEndpoint(Sessions sessions, Function<byte[], RolloutPlan> reader, boolean isReadOnly) {

    private static final int HOST_BYTES = 64;

    ApiResponse start(ApiRequest request) {
        Rollouts rollouts = writable(request);
        RolloutPlan plan = RegistrationEndpoint.valid(reader, request.body());
        return ApiResponse.after(rollouts.start(plan, author(request)), status -> {
            Map<String, String> headers = Map.of("location", "/v1/rollouts/" + status.id());
            return ApiResponse.of(201, ApiResponse.JSON, headers, RolloutJson.status(status) + "\n");
        });
    }

    ApiResponse list(ApiRequest request) {
        return ApiResponse.after(
                sessions.of(request).rollouts().list(),
                all -> ApiResponse.encoding(
                        all.stream().mapToLong(RolloutEndpoint::size).sum(),
                        () -> ApiResponse.json(JsonObject.array(
                                all.stream().map(RolloutJson::summary).toList()))));
    }

    ApiResponse status(ApiRequest request) {
        Rollouts rollouts = sessions.of(request).rollouts();
        boolean hasValues = KeyEndpoint.flag(request, "values");
        Optional<Duration> wait =
                request.parameter("wait").map(text -> RegistrationEndpoint.valid(Quantity::parseTimeout, text));
        Supplier<ApiResponse> answer = () -> ApiResponse.after(
                rollouts.status(id(request)),
                status -> ApiResponse.encoding(size(status), () -> tagged(request, status, hasValues)));
        if (wait.isEmpty()) {
            return answer.get();
        }
        CompletableFuture<RolloutReport> end = rollouts.awaitEnd(id(request));
        CompletableFuture<Boolean> waited = end.thenApply(status -> true)
                .completeOnTimeout(false, wait.get().toNanos(), TimeUnit.NANOSECONDS);
        waited.whenComplete((result, failure) -> end.cancel(false));
        return ApiResponse.longPoll(waited, hasEnded -> answer.get());
    }

    private static ApiResponse tagged(ApiRequest request, RolloutReport status, boolean hasValues) {
        JsonObject json = hasValues ? RolloutJson.withValues(status) : RolloutJson.status(status);
        byte[] body = (json + "\n").getBytes(UTF_8);
        String tag = UUID.nameUUIDFromBytes(body).toString();
        boolean isKnown = request.listHeader("if-none-match")
                .filter(tags -> tags.contains(tag) || tags.equals("*"))
                .isPresent();
        return new ApiResponse.Full(isKnown ? 304 : 200, ApiResponse.JSON, ApiResponse.tagHeader(tag), body);
    }

    private static long size(RolloutReport status) {
        return (long) HOST_BYTES * status.status().hosts().size()
                + status.status().changes().stream()
                        .mapToLong(each -> each.key().length() + (each.value() == null ? 0 : each.value().length))
                        .sum();
    }

    ApiResponse abort(ApiRequest request) {
        return changed(writable(request).abort(id(request), author(request)));
    }

    ApiResponse resume(ApiRequest request) {
        Optional<String> count = request.parameter("tolerate");
        if (!count.orElse("0").matches("[0-9]{1,6}")) {
            throw HttpError.invalid("the parameter 'tolerate' must be a number from 0 to 999999");
        }
        OptionalInt tolerated = count.stream().mapToInt(Integer::parseInt).findFirst();
        return changed(writable(request).resume(id(request), tolerated, author(request)));
    }

    ApiResponse promote(ApiRequest request) {
        return changed(writable(request).promote(id(request), author(request)));
    }

    private static ApiResponse changed(CompletableFuture<RolloutReport> result) {
        return ApiResponse.after(result, status -> ApiResponse.json(RolloutJson.status(status)));
    }

    private Rollouts writable(ApiRequest request) {
        if (isReadOnly) {
            throw new HttpError(ErrorCode.DENIED, "this node refuses changes of rollouts over HTTP (--http-read-only)");
        }
        return sessions.of(request).rollouts();
    }

    private static String id(ApiRequest request) {
        return request.pathParameters().getFirst();
    }

    private static String author(ApiRequest request) {
        return request.parameter("author").orElse("");
    }
}
