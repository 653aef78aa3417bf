package dev.rumor.client;

import com.google.protobuf.CodedOutputStream;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.NewRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/// Sends consecutive broadcasts as one request, because a request costs the daemon more than a small record.
///
/// The daemon stores or refuses a request as a whole, so no record in it may have its own reason for a refusal.
/// All of them have the same topic, and the daemon has stored a payload of at least their size before.
@NullMarked
final class BroadcastMerger {

    /// The daemon stores a request in one piece, so the request must fit easily into a small log.
    private static final int MAX_BYTES = 16 << 10;

    private static final int MAX_RECORDS = 1_024;

    /// The broadcasts in each unanswered request, by the id of this request.
    private final Map<Long, List<ClientRequest>> parts = new ConcurrentHashMap<>();

    private final AtomicInteger largestStored = new AtomicInteger(-1);

    /// Returns the requests to send, in the same order. The caller must pass all replies through [#split].
    List<ClientRequest> merge(List<ClientRequest> requests) {
        List<ClientRequest> result = new ArrayList<>();
        int start = 0;
        while (start < requests.size()) {
            List<ClientRequest> group = requests.subList(start, endOfGroup(requests, start));
            ClientRequest first = group.get(0);
            if (isSingleRecord(first)) {
                parts.put(first.getId(), List.copyOf(group));
            }
            result.add(group.size() == 1 ? first : merged(group));
            start += group.size();
        }
        return result;
    }

    private int endOfGroup(List<ClientRequest> requests, int start) {
        int end = start;
        int bytes = 0;
        for (ClientRequest each : requests.subList(start, Math.min(requests.size(), start + MAX_RECORDS))) {
            bytes += each.getSerializedSize();
            if (bytes > MAX_BYTES
                    || !isSingleRecord(each)
                    || record(each).getPayload().size() > largestStored.get()
                    || !record(each)
                            .getTopic()
                            .equals(record(requests.get(start)).getTopic())) {
                break;
            }
            end++;
        }
        return Math.max(end, start + 1);
    }

    /// Whether the request has one record and no other field, such as a wait.
    private static boolean isSingleRecord(ClientRequest request) {
        BroadcastRequest broadcast = request.getBroadcast();
        return broadcast.getRecordsCount() == 1
                && broadcast.getSerializedSize()
                        == CodedOutputStream.computeMessageSize(BroadcastRequest.RECORDS_FIELD_NUMBER, record(request));
    }

    private static NewRecord record(ClientRequest request) {
        return request.getBroadcast().getRecords(0);
    }

    private static ClientRequest merged(List<ClientRequest> group) {
        BroadcastRequest.Builder all = BroadcastRequest.newBuilder();
        group.forEach(each -> all.addRecords(record(each)));
        return group.get(0).toBuilder().setBroadcast(all).build();
    }

    /// Returns one reply for each request that this reply answers.
    List<ClientReply> split(ClientReply reply) {
        List<ClientRequest> group = parts.remove(reply.getId());
        if (group == null) {
            return List.of(reply);
        }
        BroadcastReply stored = reply.getBroadcast();
        if (reply.hasBroadcast()) {
            RecordMessages.checkCount(stored, group.size());
            largestStored.accumulateAndGet(record(group.get(0)).getPayload().size(), Math::max);
        }
        List<ClientReply> replies = new ArrayList<>(group.size());
        for (ClientRequest each : group) {
            ClientReply.Builder part = reply.toBuilder().setId(each.getId());
            if (reply.hasBroadcast()) {
                part.setBroadcast(stored.toBuilder()
                        .setFirst(stored.getFirst() + replies.size())
                        .setCount(1));
            }
            replies.add(part.build());
        }
        return replies;
    }
}
