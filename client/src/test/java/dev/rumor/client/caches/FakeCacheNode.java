package dev.rumor.client.caches;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.FakeDaemon;
import dev.rumor.client.Handling;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.RumorException;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ManualLease;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.HandlingReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;

/// A node whose streams and answers a test controls.
final class FakeCacheNode implements CacheNode {

    private static final RecordId ID = new RecordId(FakeDaemon.ORIGIN, 1);

    record Request(List<String> keys, Duration within, CompletableFuture<Supplier<Handling>> answer) {

        void answer(String state) {
            var result = HandlingReply.Result.newBuilder()
                    .setHost("n2")
                    .setState(state)
                    .setDescription(state);
            List<ConsumerResult> results = List.of(Wrapping.wrap(ConsumerResult.class, result.build()));
            answer.complete(() -> new Contents.OfHandling(ID, results).result());
        }

        void fail(RumorException failure) {
            answer.complete(() -> {
                throw failure;
            });
        }
    }

    final class FakeLink implements Link {
        final ManualLease lease = new ManualLease();
        final ConsumerOptions options;
        final ClientProcess process;
        private final CompletableFuture<Consumer<ReadEvent>> handler = new CompletableFuture<>();
        private final CompletableFuture<RumorException> end = new CompletableFuture<>();

        FakeLink(ConsumerOptions options, ClientProcess process) {
            this.options = options;
            this.process = process;
        }

        @Override
        public void forEach(Consumer<ReadEvent> events) {
            handler.complete(events);
            links.add(this);
            throw end.join();
        }

        void receive(String topic, byte[] payload) {
            handler.join()
                    .accept(new ReadEvent.Received(FakeDaemon.received(ID, topic, payload, Instant.EPOCH, ""), ""));
        }

        void receiveGap() {
            handler.join().accept(new ReadEvent.Gap(new RecordRange(ID, 1), ""));
        }

        void fail(RumorException reason) {
            end.complete(reason);
        }

        @Override
        public StreamLease lease() {
            return lease.lease;
        }

        @Override
        public void close() {
            lease.lease.end();
            fail(RumorException.failed("closed"));
        }
    }

    final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    final List<ClientProcess> ended = new CopyOnWriteArrayList<>();

    /// Unless it is null, each opening and each end fails with it.
    volatile RumorException outage;

    final AtomicInteger failures = new AtomicInteger();

    private final BlockingQueue<FakeLink> links = new LinkedBlockingQueue<>();

    @Override
    public Link open(ConsumerOptions options, ClientProcess process) {
        throwOutage();
        return new FakeLink(options, process);
    }

    @Override
    public void end(ClientProcess process) {
        throwOutage();
        ended.add(process);
    }

    private void throwOutage() {
        RumorException failure = outage;
        if (failure != null) {
            failures.incrementAndGet();
            throw failure;
        }
    }

    @Override
    public Handling purge(String cache, List<String> keys, Duration within) {
        Request request = new Request(keys, within, new CompletableFuture<>());
        requests.add(request);
        return request.answer.join().get();
    }

    /// Skips the links that have fewer topics, because caches can begin separately on a slow machine.
    FakeLink linkWith(String... topics) throws InterruptedException {
        FakeLink link = take(links);
        return link.options.topics().patterns().equals(List.of(topics)) ? link : linkWith(topics);
    }

    Request nextRequest() throws InterruptedException {
        return take(requests);
    }

    static ConditionFactory patiently() {
        return await().atMost(1, MINUTES).pollInterval(Duration.ofMillis(5));
    }

    private static <T> T take(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(1, MINUTES);
        assertThat(next).isNotNull();
        return next;
    }
}
