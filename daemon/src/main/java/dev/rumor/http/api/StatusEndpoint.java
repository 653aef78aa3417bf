package dev.rumor.http.api;

import dev.rumor.client.Receipts;
import dev.rumor.client.RecordId;
import dev.rumor.client.protocol.Format1Id;
import dev.rumor.client.text.JsonFormat;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.NodeState;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.tcp.TcpHost;

/// The status of the node, its members, and the receipts of a record.
final class StatusEndpoint {

    private final TcpHost host;

    StatusEndpoint(TcpHost host) {
        this.host = host;
    }

    ApiResponse status(ApiRequest request) throws InterruptedException {
        NodeState state = NodeResponse.await(host.state());
        return ApiResponse.json(JsonFormat.status(ApiMapper.status(state), ApiMapper.versions(state)));
    }

    ApiResponse members(ApiRequest request) throws InterruptedException {
        NodeState state = NodeResponse.await(host.state());
        return ApiResponse.json(JsonFormat.members(ApiMapper.members(state), ApiMapper.versions(state)));
    }

    ApiResponse receipts(ApiRequest request) throws InterruptedException {
        RecordId id = recordId(request);
        Receipts receipts = NodeResponse.await(host.receipts(id))
                .orElseThrow(() -> new HttpError(
                        404, "this node does not know which members have stored the record " + Format1Id.describe(id)));
        return ApiResponse.json(JsonFormat.receipts(id, receipts));
    }

    /// The id in the path of the request.
    static RecordId recordId(ApiRequest request) {
        try {
            return RecordId.parse(String.join("/", request.pathParameters()));
        } catch (IllegalArgumentException invalid) {
            throw new HttpError(400, invalid.getMessage());
        }
    }
}
