package dev.rumor.client;

import dev.rumor.client.protocol.CatalogBatch;
import dev.rumor.client.protocol.CatalogMapper;
import dev.rumor.proto.client.v2.CatalogRequest;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Receives lists of instances or members from one daemon, and joins their parts. It has its own connection.
@NullMarked
final class CatalogReader implements AutoCloseable {

    private final Connection connection;

    CatalogReader(Connection connection, CatalogRequest.Builder request) {
        this.connection = connection;
        connection.start(ClientRequest.newBuilder().setCatalog(request));
    }

    /// Waits for the next complete list.
    CatalogBatch next() {
        List<ServiceInstance> instances = new ArrayList<>();
        List<CatalogMember> members = new ArrayList<>();
        CatalogBatch part;
        do {
            part = VersionExchange.requiring("services", connection.address(), this::receive);
            instances.addAll(part.instances());
            members.addAll(part.members());
        } while (!part.isComplete());
        return new CatalogBatch(List.copyOf(instances), List.copyOf(members), true, part.isLast());
    }

    private CatalogBatch receive() {
        return connection.next(
                ClientReply.AnsweredCase.CATALOG, true, reply -> CatalogMapper.fromProtobuf(reply.getCatalog()));
    }

    @Override
    public void close() {
        connection.close();
    }
}
