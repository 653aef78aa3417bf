package dev.rumor.trial.broadcasts;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Subscription;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The Java client of Rumor, with TLS and a token.
final class JavaClients extends Clients {

    /// The position of the subscribers before the first record.
    final String startCursor;

    private final RumorClient publisher;
    private final int recordsPerCall;

    JavaClients(Deliveries deliveries, List<Address> nodes, Path token, int recordsPerCall) {
        super(deliveries);
        this.recordsPerCall = recordsPerCall;
        ConnectOptions options = new ConnectOptions(Load.PATIENCE, Credentials.token(token));
        publisher = RumorClient.connect(nodes.getFirst(), options);
        open.add(publisher);
        String cursor = "";
        for (int k = 0; k < deliveries.subscribers.size(); k++) {
            Deliveries.Subscriber subscriber = deliveries.subscribers.get(k);
            Subscription records = Subscription.open(ReadOptions.now(), List.of(nodes.get(k + 1)), options, null);
            open.add(records);
            cursor = records.cursor();
            deliveries.startThread(() -> {
                records.forEachRemaining(event -> subscriber.accept(payload(event)));
                return null;
            });
        }
        startCursor = cursor;
    }

    private static byte[] payload(ReadEvent event) {
        if (event instanceof ReadEvent.Received received) {
            return received.record().payload();
        }
        throw new IllegalStateException("records are lost: " + event);
    }

    @Override
    void send() throws Exception {
        while (!unconfirmed.isEmpty() && unconfirmed.element().isDone()) {
            unconfirmed.remove().get();
        }
        List<byte[]> payloads = new ArrayList<>(recordsPerCall);
        while (payloads.size() < recordsPerCall) {
            payloads.add(deliveries.nextPayload());
        }
        unconfirmed.add(publisher.broadcastAsync("t", payloads));
    }

    @Override
    void sendAndConfirm() {
        publisher.broadcast("t", deliveries.nextPayload());
    }
}
