package dev.rumor.wire.clients;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.rumor.client.ErrorCode;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.wire.frame.FieldLimits;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the [ClientOperation] for a request.
@NullMarked
final class ClientOperations {

    /// The first operation that selects a request decodes it.
    static final List<ClientOperation<?, ?>> ALL = Stream.of(
                    ClusterOperations.ALL,
                    KeyOperations.ALL,
                    RolloutOperations.ALL,
                    AccessOperations.ALL,
                    ConsumerOperations.ALL,
                    JobOperations.ALL)
            .flatMap(List::stream)
            .toList();

    /// The order of the requests in an error message. Further requests of client.proto follow them.
    private static final String ORDER = "broadcast read members status receipts leave evict write get watch history"
            + " revert purge rollout gate versions service catalog deployment usage forget schema diagnosis doctor"
            + " watcher backup";

    private static final String UNKNOWN = "unknown request: this node supports " + supported();

    private ClientOperations() {}

    static FieldLimits addLimits(FieldLimits limits) {
        ALL.forEach(each -> each.limits().accept(limits));
        return limits;
    }

    static Request decode(ClientRequest request) {
        for (ClientOperation<?, ?> each : ALL) {
            if (each.selector().test(request)) {
                return each.decode(request);
            }
        }
        return new Request.Faulty(
                new Reply.Failed(request.getId(), Failure.Code.CODE_UNSUPPORTED, UNKNOWN, 0, ErrorCode.NEEDS_UPGRADE));
    }

    private static String supported() {
        Stream<String> declared = ClientRequest.getDescriptor().getOneofs().getFirst().getFields().stream()
                .map(FieldDescriptor::getName);
        List<String> names =
                Stream.concat(Stream.of(ORDER.split(" ")), declared).distinct().toList();
        return String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }
}
