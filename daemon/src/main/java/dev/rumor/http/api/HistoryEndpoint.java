package dev.rumor.http.api;

import dev.rumor.api.History;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.Purged;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertReport;
import dev.rumor.client.Wait;
import dev.rumor.client.json.HistoryJson;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.shared.RevertTarget;
import dev.rumor.client.text.PastTime;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads, restores and purges the earlier values of keys.
@NullMarked
final class HistoryEndpoint {

    /// The size of a typical step of a revert.
    private static final long STEP_BYTES = 200;

    private final Sessions sessions;
    private final boolean isReadOnly;
    private final ConcurrencyLimit reads = new ConcurrencyLimit();

    HistoryEndpoint(Sessions sessions, boolean isReadOnly) {
        this.sessions = sessions;
        this.isReadOnly = isReadOnly;
    }

    List<Route> routes() {
        String[] ofKey = {"to", "dry_run", "plan", "message", "author", "wait", "within"};
        String[] ofPrefix = Stream.concat(Stream.of("prefix", "all", "skip_unknown"), Stream.of(ofKey))
                .toArray(String[]::new);
        return List.of(
                Route.get("/v1/history", this::readPrefix, "prefix", "since", "author", "limit", "page"),
                Route.get("/v1/history/**", this::readKey, "since", "author", "limit", "page", "after"),
                Route.write(
                        "DELETE",
                        "/v1/history/**",
                        0,
                        this::purge,
                        "delete_broadcasts",
                        "message",
                        "author",
                        "wait",
                        "within"),
                Route.write("POST", "/v1/revert", 0, this::revert, ofPrefix),
                Route.write("POST", "/v1/revert/**", 0, this::revert, ofKey));
    }

    private ApiResponse readKey(ApiRequest request) {
        String key = KeyEndpoint.key(request);
        String after = request.parameter("after").orElse("");
        // The request must not occupy the limit while it waits for a write.
        return ApiResponse.after(
                sessions.of(request).inspecting().get(key, after), current -> read(request, HistoryQuery.ofKey(key)));
    }

    private ApiResponse readPrefix(ApiRequest request) {
        HistoryQuery query = HistoryQuery.ofPrefix(request.parameter("prefix").orElse(""));
        return ApiResponse.after(sessions.of(request).ready(), ready -> read(request, query));
    }

    private ApiResponse read(ApiRequest request, HistoryQuery keys) {
        int limit = request.parameter("limit").map(HistoryEndpoint::parseLimit).orElse(keys.limit());
        HistoryQuery page = keys.limit(limit).page(request.parameter("page").orElse(""));
        HistoryQuery query = HttpError.parse(() -> filtered(page, request));
        return reads.run(
                request,
                () -> ApiResponse.after(sessions.of(request).history().read(query, ""), HistoryEndpoint::page));
    }

    private static HistoryQuery filtered(HistoryQuery query, ApiRequest request) {
        Instant since = request.parameter("since")
                .map(text -> PastTime.parse(text, ZonedDateTime.now(ZoneOffset.UTC)))
                .orElse(Instant.EPOCH);
        return request.parameter("author").map(query::author).orElse(query).since(since);
    }

    /// The node checks the range.
    private static int parseLimit(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException invalid) {
            throw HttpError.invalid("the parameter 'limit' must be a number from 1 to " + HistoryQuery.MAX_LIMIT);
        }
    }

    private static ApiResponse page(HistoryPage page) {
        long bytes = page.entries().stream()
                .mapToLong(each -> BatchStream.EVENT_BYTES
                        + KeyEndpoint.size(each.value())
                        + each.message().length())
                .sum();
        return ApiResponse.encoding(bytes, () -> ApiResponse.json(HistoryJson.page(page)));
    }

    private ApiResponse revert(ApiRequest request) {
        Revert revert = HttpError.parse(HistoryEndpoint::parseRevert, request)
                .plan(request.parameter("plan").orElse(""))
                .skipUnknown(KeyEndpoint.flag(request, "skip_unknown"));
        Wait wait = BroadcastEndpoint.parseWait(request);
        History history = sessions.of(request).history();
        if (KeyEndpoint.flag(request, "dry_run")) {
            return ApiResponse.after(history.plan(revert), result -> reverted(result, wait));
        }
        KeyEndpoint.checkWritable(isReadOnly);
        return ApiResponse.after(
                history.revert(revert, KeyEndpoint.note(request), wait), result -> reverted(result, wait));
    }

    private static Revert parseRevert(ApiRequest request) {
        String target = request.parameter("to").orElse(null);
        ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
        return request.pathParameters().isEmpty()
                ? RevertTarget.ofPrefix(
                        request.parameter("prefix").orElse(""), KeyEndpoint.flag(request, "all"), target, now)
                : RevertTarget.ofKey(KeyEndpoint.key(request), target, now);
    }

    private static ApiResponse reverted(RevertReport result, Wait wait) {
        return ApiResponse.encoding(
                STEP_BYTES
                        * (result.plan().steps().size()
                                + result.skipped().keys().size()),
                () -> WaitResponse.of(
                        HistoryJson.reverted(result, !wait.isLocal()),
                        () -> result.acknowledgement().ifPresent(Acknowledgement::orThrow)));
    }

    private ApiResponse purge(ApiRequest request) {
        KeyEndpoint.checkWritable(isReadOnly);
        Wait wait = HttpError.parse(() -> Wait.parse(
                request.parameter("wait").filter(text -> !text.equals("local")).orElse("all"),
                request.parameter("within").map(Quantity::parseTimeout).orElse(Purged.DEFAULT_WAIT.within())));
        return ApiResponse.after(
                sessions.of(request)
                        .history()
                        .purge(
                                KeyEndpoint.key(request),
                                KeyEndpoint.flag(request, "delete_broadcasts"),
                                KeyEndpoint.note(request),
                                wait),
                result -> ApiResponse.json(JsonFormat.purged(result)));
    }
}
