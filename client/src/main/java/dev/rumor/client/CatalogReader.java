package dev.rumor.client;

import dev.rumor.proto.client.v2.CatalogReply;
import dev.rumor.proto.client.v2.CatalogRequest;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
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
    <T> List<T> next(Function<CatalogReply, List<T>> decode) {
        List<T> all = new ArrayList<>();
        CatalogReply part;
        do {
            part = connection.next(ClientReply.AnsweredCase.CATALOG, true, ClientReply::getCatalog);
            try {
                all.addAll(decode.apply(part));
            } catch (IllegalArgumentException invalid) {
                close();
                throw RumorException.failed("the node sent an invalid catalogue: " + invalid.getMessage());
            }
        } while (!part.getComplete());
        return List.copyOf(all);
    }

    @Override
    public void close() {
        connection.close();
    }
}
