package dev.rumor.client;

import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.SentRecord;
import dev.rumor.client.internal.ClientAccess;
import dev.rumor.client.internal.DowngradeGuard;
import dev.rumor.client.security.Token;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientReply.AnsweredCase;
import dev.rumor.proto.client.v2.ClientRequest;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
/// Gives [ClientAccess] the methods of this package.

@NullMarked
final class ClientMethods implements ClientAccess {

    @Override
    public ClientReply request(RumorClient client, ClientRequest.Builder request, AnsweredCase expected) {
        return client.clusterRequest(request, expected);
    }

    @Override
    public Handling awaitHandling(RumorClient client, SentRecord sent, Duration within) {
        return client.awaitHandling(sent, within);
    }

    @Override
    public RumorClient pinConnection(RumorClient client) {
        client.connector().pin();
        return client;
    }

    @Override
    public RumorException timedOut(String message) {
        return RumorException.waitNotReached(message);
    }

    @Override
    public RecordConsumer consume(
            RumorClient client,
            ConsumerOptions options,
            ClientProcess process,
            TrustedOrigins origins,
            Consumer<String> log) {
        return client.consume(options, process, origins, log);
    }

    @Override
    public Subscription subscribe(
            ReadOptions options,
            TrustedOrigins origins,
            List<Address> nodes,
            ConnectOptions connect,
            Consumer<String> log) {
        return Subscription.open(options, origins, nodes, connect, log);
    }

    @Override
    public void describeJob(WatchReporter reporter, JobReport report) {
        reporter.describeJob(report);
    }

    @Override
    public void setProcess(WatchReporter reporter, ClientProcess process) {
        reporter.setProcess(process);
    }

    @Override
    public Credentials localCredentials(Supplier<List<Token>> tokens, DowngradeGuard guard) {
        return Credentials.local(tokens, guard);
    }
}
