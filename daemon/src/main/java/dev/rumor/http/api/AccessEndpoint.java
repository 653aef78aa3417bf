package dev.rumor.http.api;

import dev.rumor.api.NodeApi;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.JsonObject;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import org.jspecify.annotations.NullMarked;

/// The rights of the client, so that a page can offer only the actions that the node allows.
@NullMarked
record AccessEndpoint(NodeApi node, boolean isReadOnly) {

    ApiResponse describe(ApiRequest request) {
        Rights rights = request.client().rights();
        return ApiResponse.json(new JsonObject()
                .put("name", rights.name())
                .put("secured", node.authenticator().isPresent())
                .put("read_only", isReadOnly)
                .put("max_payload", node.maxPayload())
                .put("rights", rights.rules().stream().map(AccessEndpoint::rule).toList()));
    }

    private static JsonObject rule(Rights.Rule rule) {
        return new JsonObject()
                .put("action", rule.action().toString())
                .put("subject", rule.text())
                .put("prefix", rule.isPrefix());
    }
}
