package dev.rumor.http.api;

import dev.rumor.api.Services;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.text.JsonObject;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// Changes the instances and checks of this member.
@NullMarked
record RegistrationEndpoint(Sessions sessions, DefinitionReader reader, boolean isReadOnly) {

    static final int MAX_BODY_BYTES = 256 << 10;

    ApiResponse register(ApiRequest request) {
        return done(services(request).register(HttpError.parse(reader.service(), request.body())));
    }

    ApiResponse deregister(ApiRequest request) {
        return removed(services(request).deregister(id(request)), "instance");
    }

    ApiResponse addCheck(ApiRequest request) {
        return done(services(request).addCheck(HttpError.parse(reader.check(), request.body())));
    }

    ApiResponse removeCheck(ApiRequest request) {
        return removed(services(request).removeCheck(id(request)), "check");
    }

    ApiResponse updateCheck(ApiRequest request) {
        Services services = services(request);
        CheckStatus status =
                HttpError.parse(CheckStatus::parse, request.parameter("status").orElse(""));
        return done(services.updateCheck(id(request), status, text(request)));
    }

    ApiResponse startMaintenance(ApiRequest request) {
        return done(
                services(request).maintenance(id(request), true, HttpError.parse(ServiceLimits::notes, text(request))));
    }

    ApiResponse endMaintenance(ApiRequest request) {
        return done(services(request).maintenance(id(request), false, ""));
    }

    private Services services(ApiRequest request) {
        HttpError.requireWritable(isReadOnly, "changes of services");
        return sessions.of(request).services();
    }

    /// Empty for a route without an id. An unset variable in a script must not select the whole member.
    private static String id(ApiRequest request) {
        if (request.pathParameters().contains("")) {
            throw HttpError.invalid("the id at the end of the path is empty");
        }
        return String.join("", request.pathParameters());
    }

    private static String text(ApiRequest request) {
        return new String(request.body(), StandardCharsets.UTF_8);
    }

    private static ApiResponse done(CompletableFuture<Void> change) {
        return ApiResponse.after(change, stored -> ApiResponse.json(new JsonObject()));
    }

    private static ApiResponse removed(CompletableFuture<Boolean> removal, String kind) {
        return ApiResponse.after(removal, existed -> {
            if (!existed) {
                throw new HttpError(ErrorCode.NOT_KNOWN, "this member has no " + kind + " with this id");
            }
            return ApiResponse.json(new JsonObject());
        });
    }
}
