package dev.rumor.http.api;

import dev.rumor.api.Catalog;
import dev.rumor.api.Session;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.RecordId;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.json.AccessJson;
import dev.rumor.client.json.DiagnosisJson;
import dev.rumor.client.json.DoctorJson;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The status of the node, its members, and the receipts of a record.
final class StatusEndpoint {

    private final Sessions sessions;

    StatusEndpoint(Sessions sessions) {
        this.sessions = sessions;
    }

    ApiResponse status(ApiRequest request) {
        return ApiResponse.after(
                sessions.of(request).overview(),
                node -> ApiResponse.encoding(
                        (long) node.status().logs().size() * BatchStream.EVENT_BYTES,
                        () -> ApiResponse.json(JsonFormat.status(node.status(), node.versions()))));
    }

    ApiResponse members(ApiRequest request) {
        Session session = sessions.of(request);
        // Operators list the members to learn why a node is not ready.
        CompletableFuture<List<CatalogMember>> tagged = session.isReady()
                ? session.services().catalog().thenApply(Catalog::members).exceptionally(unready -> List.of())
                : CompletableFuture.completedFuture(List.of());
        return ApiResponse.after(
                tagged,
                catalog -> ApiResponse.after(
                        session.overview(),
                        node -> ApiResponse.encoding(
                                (long) node.members().size() * BatchStream.EVENT_BYTES,
                                () -> ApiResponse.json(JsonFormat.members(
                                        node.members(),
                                        node.versions(),
                                        catalog,
                                        node.status().faults())))));
    }

    ApiResponse diagnosis(ApiRequest request) {
        return ApiResponse.after(
                sessions.of(request).diagnose(request.pathParameters().getFirst()), result -> {
                    MemberDiagnosis diagnosis = result.diagnosis();
                    long rows = diagnosis.observers().size()
                            + diagnosis.brokenLinks().size();
                    return ApiResponse.encoding(
                            rows * BatchStream.EVENT_BYTES,
                            () -> ApiResponse.json(DiagnosisJson.format(diagnosis, result.key())));
                });
    }

    ApiResponse tokens(ApiRequest request) {
        return ApiResponse.after(
                sessions.of(request).listAccess("").thenApply(list -> Contents.OfAccessEntry.results(list.rows())),
                entries -> JsonArrays.response(entries, AccessJson::entry));
    }

    ApiResponse doctor(ApiRequest request) {
        return ApiResponse.after(
                sessions.of(request).doctor(),
                report -> ApiResponse.encoding(
                        (long) report.findings().size() * BatchStream.EVENT_BYTES,
                        () -> ApiResponse.json(DoctorJson.format(report))));
    }

    ApiResponse receipts(ApiRequest request) {
        RecordId id = recordId(request);
        return ApiResponse.after(
                sessions.of(request).receipts(id), receipts -> ApiResponse.json(JsonFormat.receipts(id, receipts)));
    }

    /// The id in the path of the request.
    static RecordId recordId(ApiRequest request) {
        return HttpError.parse(RecordId::parse, String.join("/", request.pathParameters()));
    }
}
