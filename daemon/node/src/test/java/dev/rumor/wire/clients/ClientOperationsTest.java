package dev.rumor.wire.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.rumor.client.ClientSide;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.KeyChange;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.rollouts.RolloutCall;
import dev.rumor.wire.rollouts.RolloutMapper;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ClientOperationsTest {

    static List<FieldDescriptor> requests() {
        return ClientRequest.getDescriptor().getOneofs().getFirst().getFields();
    }

    /// An empty request can be invalid, but the node must know it.
    @ParameterizedTest
    @MethodSource("requests")
    void eachRequestOfTheProtocolHasAnOperationOrARecord(FieldDescriptor field) throws MalformedException {
        ClientRequest.Builder request = ClientRequest.newBuilder().setId(7);
        request.setField(field, request.newBuilderForField(field).build());

        Request decoded = decode(request);

        assertThat(decoded.id()).isEqualTo(7);
        if (decoded instanceof Request.Faulty faulty) {
            assertThat(faulty.answer().code()).isEqualTo(Failure.Code.CODE_INVALID);
        } else {
            assertThat(FrameLabels.of(decoded)).isEqualTo(field.getName());
        }
    }

    @ParameterizedTest
    @EnumSource
    void theActionSelectsTheOperationOfARollout(RolloutVerb action) throws MalformedException {
        RolloutRequest content = ClientSide.encode(new RolloutCall(
                action, "", Optional.of(DeployPlan.of(List.of(KeyChange.delete("k")))), OptionalInt.empty(), ""));
        ClientOperation<RolloutCall, ?> operation = switch (action) {
            case LIST -> RolloutOperations.LIST;
            case DEPLOY, DRY_RUN -> RolloutOperations.DEPLOY;
            default -> RolloutOperations.CONTROL;
        };
        Request expected = new Request.Call<>(0, operation, RolloutMapper.fromProtobuf(content));

        assertThat(decode(ClientRequest.newBuilder().setRollout(content))).isEqualTo(expected);
        assertThat(decode(ClientRequest.newBuilder().setDeployment(content))).isEqualTo(expected);
    }

    /// The request removes jobs and consumers, so a returning node must first learn whether the token is revoked.
    @Test
    void retainingJobsIsAWrite() throws MalformedException {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getRetainJobsBuilder();

        Request decoded = decode(request);

        assertThat(decoded).isInstanceOf(Request.Call.class);
        assertThat(decoded.isWrite()).isTrue();
    }

    @Test
    void theseOperationsAreWrites() {
        String writes = """
            leave evict remove_consumer dismiss retain_jobs restart skip_turns forget set_schema delete_schema
            access rollout rollout
            """;

        assertThat(ClientOperations.ALL)
                .filteredOn(ClientOperation::isWrite)
                .map(ClientOperation::label)
                .containsExactlyInAnyOrder(writes.split("\\s+"));
    }

    @Test
    void theLabelsOfTheMetricsStay() {
        String requests = """
            access backup broadcast catalog delete_schema diagnosis doctor evict faulty forget gate get history leave
            members purge read receipts revert rollout schemas scope service set_schema status usage versions watch
            watcher write acknowledge consume consumers handling remove_consumer jobs await_jobs retain_jobs
            restart skip_turns consumer_signal dismiss end_process attempt
            """;
        String replies = """
            accepted access backup catalog deployed diagnosis doctor evicted failed forgotten history history_page keys
            left members purged receipts records revert_progress reverted rollout rollouts schema_deleted
            schema_set schemas service status usage value versions written acknowledged consumer_removed consumers
            handled handling jobs job_results jobs_retained restart turns_skipped dismissed process_ended
            attempted lease
            """;

        assertThat(FrameLabels.ofRequests()).containsExactlyInAnyOrder(requests.split("\\s+"));
        assertThat(FrameLabels.ofReplies()).containsExactlyInAnyOrder(replies.split("\\s+"));
    }

    private static Request decode(ClientRequest.Builder request) throws MalformedException {
        return RequestRoundTrip.checkClientFrame(ByteBuffer.wrap(request.build().toByteArray()));
    }
}
