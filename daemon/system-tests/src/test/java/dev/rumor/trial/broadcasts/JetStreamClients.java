package dev.rumor.trial.broadcasts;

import static dev.rumor.trial.JetStreamCluster.STREAM;
import static dev.rumor.trial.JetStreamCluster.SUBJECT;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamOptions;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.DeliverPolicy;
import java.io.IOException;
import java.util.List;

/// The Java client of NATS. The publisher uses the leader of the stream, which saves one hop. The subscribers are
/// ordered consumers, which send no acknowledgements.
final class JetStreamClients extends Clients {

    /// The limit of the client of Rumor.
    private static final int MAX_UNCONFIRMED = 1024;

    private final JetStream publisher;

    /// @param urls the leader comes first
    JetStreamClients(Deliveries deliveries, List<String> urls) throws Exception {
        super(deliveries);
        JetStreamOptions patient =
                JetStreamOptions.builder().requestTimeout(Load.PATIENCE).build();
        publisher = connect(urls.getFirst()).jetStream(patient);
        PushSubscribeOptions ordered = PushSubscribeOptions.builder()
                .ordered(true)
                .configuration(ConsumerConfiguration.builder()
                        .deliverPolicy(DeliverPolicy.New)
                        .build())
                .build();
        for (int k = 0; k < deliveries.subscribers.size(); k++) {
            Deliveries.Subscriber subscriber = deliveries.subscribers.get(k);
            Connection connection = connect(urls.get(k + 1));
            JetStreamSubscription records = connection
                    .jetStream(patient)
                    .subscribe(
                            SUBJECT,
                            connection.createDispatcher(),
                            message -> subscriber.accept(message.getData()),
                            false,
                            ordered);
            // Otherwise, the server would keep the consumer during the next measurements.
            open.addFirst(
                    () -> connection.jetStreamManagement(patient).deleteConsumer(STREAM, records.getConsumerName()));
        }
    }

    private Connection connect(String url) throws IOException, InterruptedException {
        Connection connection = Nats.connect(
                Options.builder().server(url).connectionTimeout(Load.PATIENCE).build());
        open.add(connection);
        return connection;
    }

    @Override
    void send() throws Exception {
        if (unconfirmed.size() == MAX_UNCONFIRMED) {
            unconfirmed.remove().get();
        }
        unconfirmed.add(publisher.publishAsync(SUBJECT, deliveries.nextPayload()));
    }

    @Override
    void sendAndConfirm() throws Exception {
        publisher.publish(SUBJECT, deliveries.nextPayload());
    }
}
