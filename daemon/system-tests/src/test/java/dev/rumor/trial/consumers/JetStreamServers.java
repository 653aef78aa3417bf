package dev.rumor.trial.consumers;

import static dev.rumor.trial.JetStreamCluster.REPLICAS;
import static dev.rumor.trial.JetStreamCluster.STREAM;
import static dev.rumor.trial.JetStreamCluster.SUBJECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.bench.Processes;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.JetStreamCluster;
import io.nats.client.Connection;
import io.nats.client.ConsumeOptions;
import io.nats.client.ConsumerContext;
import io.nats.client.IterableConsumer;
import io.nats.client.JetStream;
import io.nats.client.JetStreamOptions;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.PublishAck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/// Three servers of NATS JetStream, without TLS. The stream and each durable consumer have three replicas in files.
/// The clients use the leader of the stream or consumer, which saves NATS one hop.
final class JetStreamServers implements Servers {

    /// Stays below the number of outgoing messages that the client can queue.
    private static final int MAX_UNCONFIRMED = 4_000;

    private final int batch;

    /// By the name of the server.
    private final Map<String, Connection> connections = new HashMap<>();

    private final Connection writing;
    private int consumers;

    /// @param batch the number of records that a consumer pulls at once
    JetStreamServers(Processes processes, Path program, int batch) throws IOException, InterruptedException {
        this.batch = batch;
        JetStreamCluster cluster = JetStreamCluster.start(processes, program, false);
        for (Map.Entry<String, String> each : cluster.urls().entrySet()) {
            connections.put(each.getKey(), Nats.connect(each.getValue()));
        }
        writing = Nats.connect(cluster.urls().firstEntry().getValue());
    }

    private Connection any() {
        return connections.get("nats1");
    }

    String version() {
        return writing.getServerInfo().getVersion();
    }

    @Override
    public Map<String, Reader> readers() {
        Map<String, Reader> all = new LinkedHashMap<>();
        all.put("NATS AckExplicit", isFromStart -> prepare(AckPolicy.Explicit, isFromStart));
        all.put("NATS AckAll", isFromStart -> prepare(AckPolicy.All, isFromStart));
        return all;
    }

    @Override
    public void publish(NumberedRecords records) throws IOException {
        JetStream stream = writing.jetStream(
                JetStreamOptions.builder().requestTimeout(TestTimeout.LIMIT).build());
        Queue<CompletableFuture<PublishAck>> unconfirmed = new ArrayDeque<>();
        for (int k = 0; k < records.count(); k++) {
            if (unconfirmed.size() == MAX_UNCONFIRMED) {
                unconfirmed.remove().join();
            }
            unconfirmed.add(stream.publishAsync(SUBJECT, records.payload(k)));
        }
        unconfirmed.forEach(CompletableFuture::join);
    }

    private Reading prepare(AckPolicy policy, boolean isFromStart) throws Exception {
        String name = "consumer" + ++consumers;
        ConsumerContext created = any().getStreamContext(STREAM)
                .createOrUpdateConsumer(ConsumerConfiguration.builder()
                        .durable(name)
                        .numReplicas(REPLICAS)
                        .deliverPolicy(isFromStart ? DeliverPolicy.All : DeliverPolicy.New)
                        .ackPolicy(policy)
                        .ackWait(TestTimeout.LIMIT)
                        .maxAckPending(4L * batch)
                        .build());
        ClusterInfo cluster = await(name)
                .ignoreExceptions()
                .until(() -> created.getConsumerInfo().getClusterInfo(), JetStreamCluster::isReplicated);
        ConsumerContext consumer = connections.get(cluster.getLeader()).getConsumerContext(STREAM, name);
        return new Reading() {
            @Override
            public void read(NumberedRecords records) throws Exception {
                consume(consumer, policy == AckPolicy.All ? batch : 1, records);
            }

            @Override
            public void finish() throws Exception {
                await(name).until(consumer::getConsumerInfo, info -> info.getNumAckPending() == 0);
                assertThat(consumer.getConsumerInfo())
                        .extracting(ConsumerInfo::getNumPending)
                        .isEqualTo(0L);
                any().jetStreamManagement().deleteConsumer(STREAM, name);
            }
        };
    }

    /// The client pulls continuously: it asks for more records before the batch ends.
    @SuppressWarnings("try") // the library declares that `close` throws any exception
    private void consume(ConsumerContext consumer, int recordsPerAck, NumberedRecords records) throws Exception {
        try (IterableConsumer messages =
                consumer.iterate(ConsumeOptions.builder().batchSize(batch).build())) {
            for (int k = 0; k < records.count(); k++) {
                Message message = Objects.requireNonNull(messages.nextMessage(TestTimeout.LIMIT), "no record in time");
                records.check(k, message.getData());
                if (k + 1 == records.count()) {
                    message.ackSync(TestTimeout.LIMIT);
                } else if ((k + 1) % recordsPerAck == 0) {
                    message.ack();
                }
            }
        }
    }

    @Override
    public void close() {
        try {
            writing.close();
            for (Connection each : connections.values()) {
                each.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
