package dev.rumor.client.internal;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.Handling;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Subscription;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.SentRecord;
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
/// The methods of public types that only the commands and the embedded node call.

@NullMarked
public interface ClientAccess {

    ClientAccess ACCESS = Wrapping.hidden("ClientMethods", ClientAccess.class);

    /// Sends a request whose answer can depend on other members.
    ClientReply request(RumorClient client, ClientRequest.Builder request, AnsweredCase expected);

    /// Waits for a record that the daemon may have lost since it has confirmed it.
    Handling awaitHandling(RumorClient client, SentRecord sent, Duration within);

    /// Makes all requests fail after a lost connection, for a command that must notice each restart of its daemon.
    RumorClient pinConnection(RumorClient client);

    /// A request has reached its deadline, and may have had its effect.
    RumorException timedOut(String message);

    RecordConsumer consume(
            RumorClient client,
            ConsumerOptions options,
            ClientProcess process,
            TrustedOrigins origins,
            Consumer<String> log);

    Subscription subscribe(
            ReadOptions options,
            TrustedOrigins origins,
            List<Address> nodes,
            ConnectOptions connect,
            Consumer<String> log);

    /// Makes the daemon remember a job. Call it before [WatchReporter#openJob], and after each change.
    void describeJob(WatchReporter reporter, JobReport report);

    /// Call it before [WatchReporter#openJob].
    void setProcess(WatchReporter reporter, ClientProcess process);

    Credentials localCredentials(Supplier<List<Token>> tokens, DowngradeGuard guard);
}
