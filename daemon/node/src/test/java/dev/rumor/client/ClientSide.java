package dev.rumor.client;

import dev.rumor.api.CatalogBatch;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.ServiceChange;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.consumers.JobMessages;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.internal.ChangeMessages;
import dev.rumor.client.internal.ServiceMessages;
import dev.rumor.proto.client.v2.AcknowledgeRequest;
import dev.rumor.proto.client.v2.AttemptRequest;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.CatalogReply;
import dev.rumor.proto.client.v2.HistoryRequest;
import dev.rumor.proto.client.v2.PurgeRequest;
import dev.rumor.proto.client.v2.ReadRequest;
import dev.rumor.proto.client.v2.RevertRequest;
import dev.rumor.proto.client.v2.RolloutRequest;
import dev.rumor.proto.client.v2.SchemaRequest;
import dev.rumor.proto.client.v2.SchemaSpec;
import dev.rumor.proto.client.v2.ScopeReport;
import dev.rumor.proto.client.v2.ServiceRequest;
import dev.rumor.proto.client.v2.UsageReply;
import dev.rumor.proto.client.v2.WatchReply;
import dev.rumor.proto.client.v2.WriteRequest;
import dev.rumor.wire.rollouts.RolloutCall;
import java.util.List;

/// The client's encoders and decoders, for tests in other packages. It uses the types of the node's side, so that a
/// test can compare a value before and after its transfer.
public final class ClientSide {

    private ClientSide() {}

    public static RolloutRequest encode(RolloutCall call) {
        RolloutRequest.Builder request = call.plan()
                .map(plan -> RolloutMessages.request(call.action(), plan))
                .orElseGet(() -> RolloutMessages.request(call.action(), call.rollout()));
        call.tolerated().ifPresent(request::setTolerated);
        return request.setRollout(call.rollout()).setMessage(call.message()).build();
    }

    public static ServiceRequest encode(ServiceChange change) {
        ServiceRequest.Builder request = ServiceRequest.newBuilder();
        if (change instanceof ServiceChange.Register register) {
            request.setRegister(ServiceMessages.toProtobuf(register.service()));
        } else if (change instanceof ServiceChange.Deregister deregister) {
            request.setDeregister(deregister.id());
        } else if (change instanceof ServiceChange.AddCheck add) {
            request.setAddCheck(ServiceMessages.toProtobuf(add.check()));
        } else if (change instanceof ServiceChange.RemoveCheck remove) {
            request.setRemoveCheck(remove.id());
        } else if (change instanceof ServiceChange.UpdateCheck update) {
            request.setUpdateCheck(ServiceMessages.update(update.id(), update.status(), update.output()));
        } else if (change instanceof ServiceChange.Maintenance mode) {
            request.setMaintenance(ServiceMessages.maintenance(mode.id(), mode.isEnabled(), mode.reason()));
        }
        return request.build();
    }

    public static BroadcastRequest.Builder encode(Wait wait) {
        BroadcastRequest.Builder request = BroadcastRequest.newBuilder();
        RecordMessages.encode(wait).ifPresent(request::setWait);
        return request;
    }

    public static WriteRequest encode(List<KeyChange> changes, Wait wait) {
        return KeyMessages.toProtobuf(changes, wait);
    }

    public static ScopeReport encode(KeyScope scope) {
        return KeyMessages.toProtobuf(scope);
    }

    public static HistoryRequest encode(HistoryQuery query) {
        return HistoryMessages.toProtobuf(query);
    }

    public static RevertRequest.Builder encode(Revert revert, String message, Wait wait) {
        return HistoryMessages.toProtobuf(revert, message, wait);
    }

    public static SchemaSpec encode(SchemaRule rule) {
        return ChangeMessages.toProtobuf(rule);
    }

    public static PurgeRequest.Builder purgeRequest(String key, String message, Wait wait) {
        return HistoryMessages.purgeRequest(key, message, wait);
    }

    public static SchemaRequest.Builder schemaRequest(String message, Wait wait) {
        return SchemaClient.change(message, wait);
    }

    public static List<KeyUsage.Host> decode(UsageReply reply) {
        return reply.getHostsList().stream().map(KeyUsage.Host::new).toList();
    }

    public static KeyBatch decode(WatchReply reply) {
        List<KeyEvent> events = KeyMessages.fromProtobuf(reply);
        return new KeyBatch(events, reply.getEnd(), List.copyOf(reply.getReadableList()));
    }

    public static CatalogBatch decode(CatalogReply reply) {
        return new CatalogBatch(
                CatalogMessages.instances(reply), CatalogMessages.members(reply), reply.getComplete(), reply.getEnd());
    }

    public static ReadRequest.Builder encode(
            ConsumerOptions options, ClientProcess process, long connection, boolean resumes) {
        return ConsumerMessages.toProtobuf(options, process, connection, resumes);
    }

    public static AcknowledgeRequest encode(
            String consumer, long process, long connection, List<ConsumerAck> batch, boolean awaitsSave) {
        return ConsumerMessages.toProtobuf(consumer, process, connection, batch, awaitsSave)
                .getAcknowledge();
    }

    public static dev.rumor.proto.client.v2.RetainJobsRequest encode(JobFiles files) {
        return JobMessages.toProtobuf(files);
    }

    public static dev.rumor.proto.client.v2.RestartRequest encode(RestartRequest step) {
        return JobMessages.toProtobuf(step);
    }

    public static dev.rumor.proto.client.v2.RestartRequest encode(String listedService, Pacing pacing) {
        return JobMessages.toProtobuf(listedService, pacing);
    }

    public static dev.rumor.proto.client.v2.JobReport encode(JobReport job) {
        return JobMessages.toProtobuf(job);
    }

    public static dev.rumor.proto.client.v2.ProcessSpec encode(ClientProcess process) {
        return process.toProtobuf();
    }

    public static AttemptRequest encode(String consumer, long process, long connection, Attempt attempt) {
        return ConsumerMessages.toProtobuf(consumer, process, connection, attempt)
                .getAttempt();
    }
}
