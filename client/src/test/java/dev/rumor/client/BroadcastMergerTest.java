package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.NewRecord;
import dev.rumor.proto.client.v2.StatusRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BroadcastMergerTest {

    private final BroadcastMerger merger = new BroadcastMerger();
    private long lastId;

    private static NewRecord record(String topic, int bytes) {
        return NewRecord.newBuilder()
                .setTopic(topic)
                .setPayload(ByteString.copyFrom(new byte[bytes]))
                .build();
    }

    private static BroadcastRequest.Builder broadcast(String topic, int bytes) {
        return BroadcastRequest.newBuilder().addRecords(record(topic, bytes));
    }

    private ClientRequest request(String topic, int bytes) {
        return ClientRequest.newBuilder()
                .setId(++lastId)
                .setBroadcast(broadcast(topic, bytes))
                .build();
    }

    private static ClientReply stored(long id, long first, int count) {
        return ClientReply.newBuilder()
                .setId(id)
                .setBroadcast(BroadcastReply.newBuilder()
                        .setOrigin(FakeDaemon.ORIGIN)
                        .setFirst(first)
                        .setCount(count))
                .build();
    }

    private static ClientReply refused(long id) {
        return FakeDaemon.failure("no", 0).setId(id).build();
    }

    private void store(int bytes) {
        merger.merge(List.of(request("t", bytes)));
        merger.split(stored(lastId, 1, 1));
    }

    private List<Integer> recordCounts(List<ClientRequest> requests) {
        return merger.merge(requests).stream()
                .map(each -> each.getBroadcast().getRecordsCount())
                .toList();
    }

    @Test
    void eachMergedBroadcastGetsTheIdOfItsOwnRecord() {
        store(10);

        List<ClientRequest> sent = merger.merge(List.of(request("t", 3), request("t", 10), request("t", 0)));

        assertThat(sent).hasSize(1);
        assertThat(sent.get(0).getBroadcast().getRecordsList())
                .containsExactly(record("t", 3), record("t", 10), record("t", 0));
        assertThat(merger.split(stored(sent.get(0).getId(), 70, 3)))
                .containsExactly(stored(2, 70, 1), stored(3, 71, 1), stored(4, 72, 1));
    }

    @Test
    void aRefusalReachesEachMergedBroadcast() {
        store(10);
        merger.merge(List.of(request("t", 1), request("t", 1)));

        assertThat(merger.split(refused(2))).containsExactly(refused(2), refused(3));
    }

    @Test
    void aReplyForTooFewRecordsConfirmsNone() {
        store(10);
        merger.merge(List.of(request("t", 1), request("t", 1)));

        assertThatThrownBy(() -> merger.split(stored(2, 70, 1))).hasMessageContaining("1 records, but 2 were sent");
    }

    @Test
    void aRefusedSizeIsNotMerged() {
        merger.merge(List.of(request("t", 5)));
        merger.split(refused(lastId));

        assertThat(recordCounts(List.of(request("t", 5), request("t", 0)))).containsExactly(1, 1);
    }

    static Stream<ClientRequest.Builder> requestsWithTheirOwnResult() {
        return Stream.concat(
                Stream.of(
                                broadcast("t", 11),
                                broadcast("other", 1),
                                broadcast("t", 1).addRecords(record("t", 1)),
                                broadcast("t", 1).setStopAfterFailure(true),
                                broadcast("t", 1).setHandledWithinMs(1),
                                BroadcastRequest.newBuilder()
                                        .setWait(RecordMessages.encode(Wait.all(Duration.ofSeconds(1)))
                                                .orElseThrow())
                                        .addRecords(record("t", 1)))
                        .map(each -> ClientRequest.newBuilder().setBroadcast(each)),
                Stream.of(ClientRequest.newBuilder().setStatus(StatusRequest.getDefaultInstance())));
    }

    @ParameterizedTest
    @MethodSource("requestsWithTheirOwnResult")
    void anotherRequestStaysUnchangedAndInItsPlace(ClientRequest.Builder builder) {
        store(10);
        ClientRequest other = builder.setId(99).build();

        List<ClientRequest> sent =
                merger.merge(List.of(request("t", 1), request("t", 1), other, request("t", 1), request("t", 1)));

        assertThat(sent).extracting(ClientRequest::getId).containsExactly(2L, 99L, 4L);
        assertThat(sent.get(1)).isEqualTo(other);
    }

    @Test
    void aMergedRequestIsLimitedInBytesAndRecords() {
        store(8_000);

        assertThat(recordCounts(
                        Stream.generate(() -> request("t", 8_000)).limit(5).toList()))
                .containsExactly(2, 2, 1);
        assertThat(recordCounts(
                        Stream.generate(() -> request("", 0)).limit(1_030).toList()))
                .containsExactly(1_024, 6);
    }
}
