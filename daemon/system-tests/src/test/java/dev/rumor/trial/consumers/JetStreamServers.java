package dev.rumor.trial.consumers;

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
import io.nats.client.JetStreamManagement;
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
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/// Three servers of NATS JetStream, without TLS. The stream has three replicas in files.
/// The clients use the leader of the stream or consumer, which saves NATS one hop.
final class JetStreamServers implements Servers {

    private interface Consuming {
        void run(Connection leader, String name, NumberedRecords records) throws Exception;
    }

    /// Stays below the number of outgoing messages that the client can queue.
    private static final int MAX_UNCONFIRMED = 4_000;

    private final int batch;
    private final int consumerReplicas;

    /// By the name of the server.
    private final Map<String, Connection> connections = new HashMap<>();

    private final Connection writing;
    private int consumers;

    /// @param batch the number of records that a consumer pulls at once
    /// @param consumerReplicas 1 or 3
    JetStreamServers(Processes processes, Path program, int batch, int consumerReplicas)
            throws IOException, InterruptedException {
        this.batch = batch;
        this.consumerReplicas = consumerReplicas;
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
        all.put("NATS AckExplicit", reader(AckPolicy.Explicit));
        all.put("NATS AckAll", reader(AckPolicy.All));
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

    Reader reader(AckPolicy policy) {
        return isFromStart -> prepare(
                policy,
                isFromStart,
                false,
                (leader, name, records) ->
                        consume(leader.getConsumerContext(STREAM, name), recordsPerAck(policy), records));
    }

    Reader reader(AckPolicy policy, boolean isPush, ConsumingProgram program) {
        return isFromStart -> prepare(
                policy,
                isFromStart,
                isPush,
                (leader, name, records) -> program.consume(
                        leader.getConnectedUrl(), STREAM, name, records.count(), batch, recordsPerAck(policy)));
    }

    private int recordsPerAck(AckPolicy policy) {
        return policy == AckPolicy.All ? batch : 1;
    }

    private Reading prepare(AckPolicy policy, boolean isFromStart, boolean isPush, Consuming consuming)
            throws Exception {
        String name = "consumer" + ++consumers;
        JetStreamManagement admin = any().jetStreamManagement();
        admin.addOrUpdateConsumer(
                STREAM,
                ConsumerConfiguration.builder()
                        .durable(name)
                        .numReplicas(consumerReplicas)
                        .deliverPolicy(isFromStart ? DeliverPolicy.All : DeliverPolicy.New)
                        .deliverSubject(isPush ? name : null)
                        .ackPolicy(policy)
                        .ackWait(TestTimeout.LIMIT)
                        .maxAckPending(4L * batch)
                        .build());
        Callable<ConsumerInfo> info = () -> admin.getConsumerInfo(STREAM, name);
        ClusterInfo cluster = await(name)
                .ignoreExceptions()
                .until(
                        () -> info.call().getClusterInfo(),
                        each -> connections.containsKey(each.getLeader())
                                && (consumerReplicas == 1 || JetStreamCluster.isReplicated(each)));
        return new Reading() {
            @Override
            public void read(NumberedRecords records) throws Exception {
                consuming.run(Objects.requireNonNull(connections.get(cluster.getLeader())), name, records);
            }

            @Override
            public void finish() throws Exception {
                assertThat(await(name).until(info, each -> each.getNumAckPending() == 0))
                        .extracting(ConsumerInfo::getNumPending)
                        .isEqualTo(0L);
                admin.deleteConsumer(STREAM, name);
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
