package dev.rumor.wire.clients;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The values of the label `kind` in the metrics about the frames of clients. Dashboards use them, so they must not
/// change. A [ClientOperation] states its own labels.
@NullMarked
public final class FrameLabels {

    private static final Map<Class<? extends Request>, String> REQUESTS = Map.ofEntries(
            Map.entry(Request.Broadcast.class, "broadcast"),
            Map.entry(Request.Read.class, "read"),
            Map.entry(Request.Consume.class, "consume"),
            Map.entry(Request.Signal.class, "consumer_signal"),
            Map.entry(Request.Handled.class, "broadcast"),
            Map.entry(Request.CachePurge.class, "broadcast"),
            Map.entry(Request.Write.class, "write"),
            Map.entry(Request.Get.class, "get"),
            Map.entry(Request.Watch.class, "watch"),
            Map.entry(Request.Gate.class, "gate"),
            Map.entry(Request.Scope.class, "scope"),
            Map.entry(Request.Watcher.class, "watcher"),
            Map.entry(Request.Revert.class, "revert"),
            Map.entry(Request.Purge.class, "purge"),
            Map.entry(Request.Service.class, "service"),
            Map.entry(Request.Catalog.class, "catalog"),
            Map.entry(Request.Versions.class, "versions"),
            Map.entry(Request.Backup.class, "backup"),
            Map.entry(Request.Faulty.class, "faulty"));

    private static final Map<Class<? extends Reply>, String> REPLIES = Map.ofEntries(
            Map.entry(Reply.Failed.class, "failed"),
            Map.entry(Reply.Accepted.class, "accepted"),
            Map.entry(Reply.Handled.class, "handled"),
            Map.entry(Reply.Backup.class, "backup"),
            Map.entry(Reply.Written.class, "written"),
            Map.entry(Reply.Purged.class, "purged"),
            Map.entry(Reply.Value.class, "value"),
            Map.entry(Reply.History.class, "history"),
            Map.entry(Reply.Reverted.class, "reverted"),
            Map.entry(Reply.RevertProgress.class, "revert_progress"),
            Map.entry(Reply.Keys.class, "keys"),
            Map.entry(Reply.Service.class, "service"),
            Map.entry(Reply.Catalog.class, "catalog"),
            Map.entry(Reply.Records.class, "records"),
            Map.entry(Reply.Lease.class, "lease"),
            Map.entry(Reply.Versions.class, "versions"));

    private FrameLabels() {}

    public static String of(Request request) {
        return request instanceof Request.Call<?, ?> call
                ? call.operation().label()
                : label(REQUESTS, request.getClass());
    }

    public static String of(Reply reply) {
        return reply instanceof Reply.Result<?, ?> result
                ? result.call().operation().replyLabel()
                : label(REPLIES, reply.getClass());
    }

    public static List<String> ofRequests() {
        return all(Request.class, Request.Call.class, REQUESTS, ClientOperation::label);
    }

    public static List<String> ofReplies() {
        return all(Reply.class, Reply.Result.class, REPLIES, ClientOperation::replyLabel);
    }

    /// Visits all records of the sealed type, so that a missing label fails before the first frame.
    private static List<String> all(
            Class<?> sealed,
            Class<?> ofOperations,
            Map<?, String> labels,
            Function<ClientOperation<?, ?>, String> label) {
        Stream<String> others = Stream.of(sealed.getPermittedSubclasses())
                .filter(type -> type != ofOperations)
                .map(type -> label(labels, type));
        return Stream.concat(others, ClientOperations.ALL.stream().map(label))
                .distinct()
                .toList();
    }

    private static String label(Map<?, String> labels, Class<?> type) {
        return Objects.requireNonNull(labels.get(type), () -> type + " has no label");
    }
}
