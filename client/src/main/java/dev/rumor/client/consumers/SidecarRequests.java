package dev.rumor.client.consumers;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.RumorClient;
import dev.rumor.proto.client.v2.ClientReply.AnsweredCase;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.RestartReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The requests that only the commands `apply`, `watch` and `tail` send.
@NullMarked
public record SidecarRequests(RumorClient client) {

    /// Says that a sidecar stops in good order.
    public void endProcess(ClientProcess process) {
        ClientRequest.Builder request = ClientRequest.newBuilder();
        request.getEndProcessBuilder().setProcess(process.id());
        ACCESS.request(client, request, AnsweredCase.END_PROCESS);
    }

    /// Makes the daemon forget the jobs of this client that these files no longer define. Returns false if one of them
    /// may still run, and so remains.
    public boolean retainJobs(JobFiles files, ClientProcess process) {
        ClientRequest.Builder request = ClientRequest.newBuilder()
                .setRetainJobs(JobMessages.toProtobuf(files).toBuilder().setProcess(process.toProtobuf()));
        return ACCESS.request(client, request, AnsweredCase.RETAIN_JOBS)
                .getRetainJobs()
                .getComplete();
    }

    /// Reports the step of a job that restarts its program in turns.
    public RestartRequest.Reply restart(RestartRequest step) {
        ClientRequest.Builder request = ClientRequest.newBuilder().setRestart(JobMessages.toProtobuf(step));
        RestartReply reply =
                ACCESS.request(client, request, AnsweredCase.RESTART).getRestart();
        return new RestartRequest.Reply(reply.getReady(), reply.getHasTurn(), reply.getDescription());
    }

    /// Returns `MEMBER/ID` of the instances that a job with this pacing keeps in its files during their turns.
    public List<String> restartingInstances(String service, Pacing pacing) {
        ClientRequest.Builder request = ClientRequest.newBuilder().setRestart(JobMessages.toProtobuf(service, pacing));
        return List.copyOf(ACCESS.request(client, request, AnsweredCase.RESTART)
                .getRestart()
                .getRestartingList());
    }
}
