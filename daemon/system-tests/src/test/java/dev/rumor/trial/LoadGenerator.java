package dev.rumor.trial;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Address;
import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Broadcasts many records of the same size through one daemon as fast as possible.
final class LoadGenerator {

    private static final int BATCH_SIZE = 500;

    private LoadGenerator() {}

    /// Waits for each acknowledgement before the next record. The daemon then stores each record separately,
    /// which needs the most memory.
    static void broadcastOneByOne(String daemon, int records, int payloadBytes) {
        try (RumorClient client = RumorClient.connect(Address.parse(daemon), TestTimeout.LIMIT)) {
            for (int sent = 0; sent < records; sent++) {
                client.broadcast("bulk", new byte[payloadBytes]);
            }
        }
    }

    /// Returns when all records are acknowledged.
    static void broadcast(String daemon, int records, int payloadBytes) {
        try (RumorClient client = RumorClient.connect(Address.parse(daemon), TestTimeout.LIMIT)) {
            broadcast(client, records, payloadBytes);
        }
    }

    static void broadcast(RumorClient client, int records, int payloadBytes) {
        byte[] payload = new byte[payloadBytes];
        CompletableFuture<Acknowledgement> last = null;
        for (int sent = 0; sent < records; sent += BATCH_SIZE) {
            List<byte[]> batch = Collections.nCopies(Math.min(BATCH_SIZE, records - sent), payload);
            last = client.broadcastAsync("bulk", batch);
        }
        last.join();
    }
}
