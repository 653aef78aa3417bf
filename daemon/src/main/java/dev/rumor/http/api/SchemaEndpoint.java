package dev.rumor.http.api;

import dev.rumor.api.Schemas;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.json.SchemaJson;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Utf8;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import dev.rumor.http.Worker;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Lists, sets and deletes the rules for values.
@NullMarked
record SchemaEndpoint(Sessions sessions, boolean isReadOnly) {
    private static final int MAX_SCHEMA_BYTES = 256 << 10;

    List<Route> routes() {
        String[] ofSet = {"format", "message", "author", "wait", "within"};
        return List.of(
                Route.get("/v1/schemas", this::list),
                Route.write("PUT", "/v1/schemas/**", MAX_SCHEMA_BYTES, this::set, ofSet),
                Route.write("DELETE", "/v1/schemas/**", 0, this::delete, "message", "author", "wait", "within"));
    }

    private ApiResponse list(ApiRequest request) {
        return ApiResponse.after(
                sessions.of(request).schemas().list(),
                rules -> Worker.RESPONSES.respond(() -> ApiResponse.json(
                        JsonObject.array(rules.stream().map(SchemaJson::rule).toList()))));
    }

    private ApiResponse set(ApiRequest request) {
        Wait wait = BroadcastEndpoint.parseWait(request);
        return ApiResponse.after(
                writable(request).set(rule(request), KeyEndpoint.note(request), wait),
                report -> Worker.RESPONSES.respond(() -> WaitResponse.of(
                        SchemaJson.report(report, !wait.isLocal(), HiddenValues.NONE),
                        report.acknowledgement()::orThrow)));
    }

    private static SchemaRule rule(ApiRequest request) {
        String format = request.parameter("format").orElse(SchemaRule.JSON_SCHEMA);
        String schema =
                Utf8.decode(request.body()).orElseThrow(() -> HttpError.invalid("the schema is not valid UTF-8"));
        // A generated Go client cannot send an empty body.
        if (format.equals(SchemaRule.JSON_SCHEMA) == schema.isBlank()) {
            throw HttpError.invalid(
                    "a rule needs either a JSON Schema as the body, or the parameter 'format' with one of "
                            + String.join(", ", SchemaRule.FORMATS));
        }
        return new SchemaRule(request.pathParameters().getFirst(), format, schema.isBlank() ? "" : schema);
    }

    private ApiResponse delete(ApiRequest request) {
        String pattern = request.pathParameters().getFirst();
        Wait wait = BroadcastEndpoint.parseWait(request);
        return ApiResponse.after(writable(request).delete(pattern, KeyEndpoint.note(request), wait), deleted -> {
            Acknowledgement result = deleted.orElseThrow(
                    () -> new HttpError(ErrorCode.NOT_KNOWN, "no rule has the pattern '" + pattern + "'"));
            return WaitResponse.of(JsonFormat.acknowledgement(result, 0, !wait.isLocal()), result::orThrow);
        });
    }

    private Schemas writable(ApiRequest request) {
        HttpError.requireWritable(isReadOnly, "changes of rules");
        return sessions.of(request).schemas();
    }
}
