package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.NodeException;
import dev.rumor.api.Rollouts;
import dev.rumor.client.DeployResult;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.KeyPattern;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Starts, shows and controls rollouts and deployments.
@NullMarked
record RolloutEndpoint(Sessions sessions, PlanReader reader, boolean isReadOnly) {

    private static final int HOST_BYTES = 64;

    ApiResponse start(ApiRequest request) {
        Rollouts rollouts = writable(request);
        RolloutPlan plan = HttpError.parse(reader.rollout(), request.body());
        HiddenValues hidden = hidden(request);
        return ApiResponse.after(
                filterFailure(hidden, rollouts.start(plan, author(request))),
                report -> created(report, RolloutJson.status(report, hidden)));
    }

    ApiResponse deploy(ApiRequest request) {
        boolean isDryRun = KeyEndpoint.flag(request, "dry_run");
        Rollouts rollouts = isDryRun ? sessions.of(request).rollouts() : writable(request);
        HiddenValues hidden = hidden(request);
        // A plan can have several megabytes.
        return ApiResponse.after(
                Worker.RESPONSES.run(() -> HttpError.parse(reader.deployment(), request.body())),
                plan -> ApiResponse.after(
                        filterFailure(
                                hidden,
                                isDryRun
                                        ? rollouts.plan(plan, author(request))
                                        : rollouts.deploy(plan, author(request))),
                        result -> Worker.RESPONSES.respond(() -> deployed(result, hidden))));
    }

    private static ApiResponse deployed(DeployResult result, HiddenValues hidden) {
        JsonObject json = RolloutJson.result(result, hidden);
        return result.isDryRun() || result.rollout().isEmpty()
                ? ApiResponse.json(json)
                : created(result.rollout().get(), json);
    }

    private static ApiResponse created(RolloutReport report, JsonObject json) {
        return ApiResponse.of(201, ApiResponse.JSON, Map.of("location", "/v1/rollouts/" + report.id()), json + "\n");
    }

    ApiResponse list(ApiRequest request) {
        HiddenValues hidden = hidden(request);
        Rollouts rollouts = sessions.of(request).rollouts();
        return ApiResponse.after(
                rollouts.list(),
                all -> all.stream().anyMatch(each -> each.state() == RolloutReport.State.FAILED)
                        ? ApiResponse.after(rollouts.corrected(), corrected -> list(all, corrected, hidden))
                        : list(all, Set.of(), hidden));
    }

    private static ApiResponse list(List<RolloutReport> all, Set<String> corrected, HiddenValues hidden) {
        Function<RolloutReport, JsonObject> summary = each -> corrected.contains(each.id())
                ? RolloutJson.summary(each, hidden).put("corrected", true)
                : RolloutJson.summary(each, hidden);
        return ApiResponse.encoding(
                all.stream().mapToLong(RolloutEndpoint::size).sum(),
                () -> ApiResponse.json(
                        JsonObject.array(all.stream().map(summary).toList())));
    }

    ApiResponse status(ApiRequest request) {
        Rollouts rollouts = sessions.of(request).rollouts();
        boolean hasValues = KeyEndpoint.flag(request, "values");
        HiddenValues hidden = hidden(request);
        Optional<Duration> wait = request.parameter("wait").map(text -> HttpError.parse(Quantity::parseTimeout, text));
        Supplier<ApiResponse> answer = () -> ApiResponse.after(
                rollouts.status(id(request)),
                report -> hasValues
                        ? Worker.RESPONSES.respond(() -> tagged(request, report, true, hidden))
                        : ApiResponse.encoding(size(report), () -> tagged(request, report, false, hidden)));
        if (wait.isEmpty()) {
            return answer.get();
        }
        CompletableFuture<RolloutReport> end = rollouts.awaitEnd(id(request));
        CompletableFuture<Boolean> waited = end.thenApply(report -> true)
                .completeOnTimeout(false, wait.get().toNanos(), TimeUnit.NANOSECONDS);
        waited.whenComplete((result, failure) -> end.cancel(false));
        return ApiResponse.longPoll(waited, hasEnded -> answer.get());
    }

    private static ApiResponse tagged(
            ApiRequest request, RolloutReport report, boolean hasValues, HiddenValues hidden) {
        JsonObject json = hasValues ? RolloutJson.withValues(report, hidden) : RolloutJson.status(report, hidden);
        if (request.parameter("wait").isPresent() && !report.hasSucceeded()) {
            return WaitResponse.failed(Map.of(), json, failure(report));
        }
        String body = json + "\n";
        // The passing of time is no change of the rollout.
        String state = json.without("remaining_ms").toString();
        String tag = UUID.nameUUIDFromBytes(state.getBytes(UTF_8)).toString();
        boolean isKnown = request.listHeader("if-none-match")
                .filter(tags -> tags.contains(tag) || tags.equals("*"))
                .isPresent();
        return ApiResponse.of(isKnown ? 304 : 200, ApiResponse.JSON, ApiResponse.tagHeader(tag), body);
    }

    /// The field `reason` has the details, without the hidden values.
    private static String failure(RolloutReport report) {
        return "the rollout " + report.id()
                + switch (report.state()) {
                    case RUNNING, PAUSED -> " has not ended in time; wait again";
                    case COMPLETED -> " has completed with untested keys; see the field 'coverage'";
                    default -> " has ended without success; see the fields 'state' and 'reason'";
                };
    }

    private static long size(RolloutReport report) {
        return (long) HOST_BYTES * report.hosts().size()
                + report.keys().stream().mapToLong(String::length).sum();
    }

    ApiResponse abort(ApiRequest request) {
        return changed(hidden(request), writable(request).abort(id(request), author(request)));
    }

    ApiResponse resume(ApiRequest request) {
        Optional<String> count = request.parameter("tolerate");
        if (!count.orElse("0").matches("[0-9]{1,6}")) {
            throw HttpError.invalid("the parameter 'tolerate' must be a number from 0 to 999999");
        }
        OptionalInt tolerated = count.stream().mapToInt(Integer::parseInt).findFirst();
        return changed(hidden(request), writable(request).resume(id(request), tolerated, author(request)));
    }

    ApiResponse promote(ApiRequest request) {
        return changed(hidden(request), writable(request).promote(id(request), author(request)));
    }

    ApiResponse approve(ApiRequest request) {
        return changed(hidden(request), writable(request).approve(id(request), author(request)));
    }

    ApiResponse undo(ApiRequest request) {
        return changed(hidden(request), writable(request).undo(id(request), KeyEndpoint.note(request)));
    }

    private static ApiResponse changed(HiddenValues hidden, CompletableFuture<RolloutReport> result) {
        return ApiResponse.after(
                filterFailure(hidden, result), report -> ApiResponse.json(RolloutJson.status(report, hidden)));
    }

    private static HiddenValues hidden(ApiRequest request) {
        return request.parameter("hide_values")
                .map(text -> new HiddenValues(HttpError.parse(KeyPattern::split, text)))
                .orElse(HiddenValues.NONE);
    }

    /// Cancelling the result also cancels the request.
    private static <T> CompletableFuture<T> filterFailure(HiddenValues hidden, CompletableFuture<T> request) {
        if (!hidden.hidesAny()) {
            return request;
        }
        CompletableFuture<T> filtered = request.exceptionally(failure -> {
            NodeException known = NodeException.of(failure);
            throw known.valueRefusal()
                    .filter(refusal -> hidden.hides(refusal.key()))
                    .map(refusal -> new NodeException(known.code(), refusal.textWithoutValue(), known.index()))
                    .orElse(known);
        });
        filtered.whenComplete((result, failure) -> request.cancel(false));
        return filtered;
    }

    private Rollouts writable(ApiRequest request) {
        HttpError.requireWritable(isReadOnly, "changes of rollouts");
        return sessions.of(request).rollouts();
    }

    private static String id(ApiRequest request) {
        return request.pathParameters().getFirst();
    }

    private static String author(ApiRequest request) {
        return request.parameter("author").orElse("");
    }
}
