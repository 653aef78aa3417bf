package dev.rumor.node;

import static dev.rumor.node.TestConsumers.MINUTE;
import static dev.rumor.node.TestConsumers.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.ConsumerConnection;
import dev.rumor.api.ConsumerStream;
import dev.rumor.api.NamedWatch;
import dev.rumor.api.Principal;
import dev.rumor.api.Renewal;
import dev.rumor.api.Session;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.security.Rights;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The leases that a node grants through its API.
class RenewalsTest {

    private static final ConsumerOptions PURGE = ConsumerOptions.of("purge", "cache.*");

    @TempDir
    private Path directory;

    private final TestNodes nodes = new TestNodes();

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    private record Remote() implements Principal {
        @Override
        public Rights rights() {
            return new Rights("web", Rights.parseRules(List.of("admin")));
        }

        @Override
        public boolean isOnThisHost() {
            return false;
        }

        @Override
        public String address() {
            return "10.0.0.5:40000";
        }
    }

    private static Session session(Rumor node) {
        return AssembledNode.of(node).api().open(new Remote(), MINUTE);
    }

    private static ClientProcess process(boolean isTemporary, Lease lease) {
        return new ClientProcess(ClientProcess.newId(), "", isTemporary, 4711, lease);
    }

    /// Keeps requesting batches, and acknowledges nothing.
    private static ConsumerStream consume(Rumor node, ClientProcess process) {
        ConsumerStream stream = open(node, process).join();
        drain(stream);
        return stream;
    }

    private static CompletableFuture<ConsumerStream> open(Rumor node, ClientProcess process) {
        return session(node)
                .consumers()
                .open(process.isTemporary() ? PURGE.temporary() : PURGE, new ConsumerConnection(process, 0, false));
    }

    private static void drain(ConsumerStream stream) {
        stream.next(batch -> {
            if (!batch.isLast()) {
                drain(stream);
            }
        });
    }

    private static Renewal renew(Rumor node, ClientProcess process) {
        return session(node).consumers().renew(process.id(), 1_000).join();
    }

    private static void awaitLease(Rumor node, ClientProcess process) {
        await().until(() -> renew(node, process).equals(Renewal.until(7_000)));
    }

    @Test
    void aConsumerGetsNoLeaseWhileARecordIsUnconfirmed() throws IOException {
        Rumor node = nodes.start("n1");
        ClientProcess process = process(true, Lease.SHOWN);
        consume(node, process);
        awaitLease(node, process);

        RecordId id = send(node, "cache.pages", "/prices");
        assertThat(renew(node, process).refusal()).contains("has not confirmed");
        assertThat(node.handling(id).join().consumers())
                .singleElement()
                .satisfies(each -> assertThat(each.description()).contains("process 4711 at 10.0.0.5"));

        session(node)
                .consumers()
                .acknowledge("purge", process.id(), 0, List.of(ConsumerAck.of(id, Outcome.HANDLED)), false)
                .join();
        awaitLease(node, process);
    }

    @Test
    void aWatchGetsALeaseOnlyWithTheNewestValues() throws IOException {
        Rumor node = nodes.start("n1");
        ClientProcess process = process(true, Lease.SHOWN);
        NamedWatch watch = session(node)
                .jobs()
                .watch("shop", "flags/", List.of(), process, false)
                .join();
        BlockingQueue<String> cursors = new LinkedBlockingQueue<>();
        follow(watch, cursors);
        watch.acknowledge(take(cursors), "", List.of());
        awaitLease(node, process);

        node.set("other", new byte[1]).join();
        awaitLease(node, process);

        node.set("flags/checkout", new byte[1]).join();
        String cursor = take(cursors);
        watch.acknowledge(cursor, "no such value", List.of());
        assertThat(renew(node, process).untilMillis()).isEmpty();
        watch.acknowledge(cursor, "", List.of());
        awaitLease(node, process);
    }

    private static void follow(NamedWatch watch, BlockingQueue<String> cursors) {
        watch.next(batch -> {
            batch.events().stream()
                    .filter(KeyEvent.Live.class::isInstance)
                    .forEach(each -> cursors.add(((KeyEvent.Live) each).cursor()));
            if (!batch.isLast()) {
                follow(watch, cursors);
            }
        });
    }

    private static String take(BlockingQueue<String> cursors) {
        return await().until(cursors::poll, Objects::nonNull);
    }

    @Test
    void aMinorityGrantsNoLeaseUntilAnOperatorForcesAnEviction() throws IOException {
        Rumor first = nodes.startDurable("n1", directory);
        Rumor second = nodes.startDurable("n2", directory, "seeds", TestNodes.address(first));
        await().until(() -> TestNodes.seesCompleteCluster(first, 2));
        ClientProcess process = process(true, Lease.SHOWN);
        consume(first, process);
        awaitLease(first, process);

        second.close();
        await().until(() -> renew(first, process).refusal().contains("does not reach a majority"));
        assertThat(AssembledNode.of(first).api().leases().renewals().refusals()).isPositive();

        try (RumorClient client = RumorClient.connect(first.address(), MINUTE)) {
            client.evict("n2", true);
        }
        awaitLease(first, process);
    }

    @Test
    void anotherProcessTakesADurableConsumerOnlyAfterTheLeaseOfTheFirst() throws IOException {
        Rumor node = nodes.start("n1");
        ClientProcess first = process(false, Lease.SHOWN);
        ConsumerStream stream = consume(node, first);
        awaitLease(node, first);
        long asked = System.nanoTime();
        await().until(() -> renew(node, first).untilMillis().isPresent());

        CompletableFuture<Long> opened = open(node, process(false, Lease.SHOWN)).thenApply(_ -> System.nanoTime());
        await().until(() -> stream.endReason().code() == ErrorCode.CONDITION_FAILED);
        long word = System.nanoTime();
        session(node).consumers().endProcess(first.id()).join();

        assertThat(opened.join() - asked)
                .isGreaterThanOrEqualTo(
                        Math.min(word - asked, Duration.ofSeconds(6).toNanos()));
    }

    @Test
    void aWaitWhoseProcessesAllEndCountsNoHostAsHandled() throws IOException {
        Rumor node = nodes.start("n1");
        ClientProcess process = process(true, Lease.SHOWN);
        consume(node, process);
        CompletableFuture<Handling> waiting = node.broadcastHandled("cache.pages", "/".getBytes(UTF_8), MINUTE);
        await().until(() -> TestConsumers.status(node).lag().orElse(0) == 1);

        session(node).consumers().endProcess(process.id()).join();

        assertThat(waiting.join().isHandled()).isFalse();
        assertThat(waiting.join().handledHosts()).isZero();
        assertThat(waiting.join().consumers()).singleElement().matches(ConsumerResult::hasEnded);
    }

    @Test
    void anEvictionEndsNoLease() throws IOException {
        List<Rumor> all = nodes.startThree();
        Rumor lost = nodes.startDurable("n4", directory, "seeds", TestNodes.address(all.getFirst()));
        ClientProcess process = process(true, Lease.SHOWN);
        consume(lost, process);
        awaitLease(lost, process);
        TestConsumers.awaitKnown(all.getFirst(), 1);
        lost.close();

        try (RumorClient client = RumorClient.connect(all.getFirst().address(), MINUTE)) {
            client.evict("n4", false);
        }

        assertThat(all.getFirst()
                        .broadcastHandled("cache.pages", new byte[1], Duration.ofMillis(200))
                        .join()
                        .consumers())
                .extracting(ConsumerResult::description)
                .contains("unknown: its host was removed, but it may still hold a lease");
    }

    @Test
    void aProgramThatIsKilledBeforeItsDaemonStopsDoesNotCountAfterwards() throws IOException {
        Rumor sender = nodes.start("n1");
        Rumor node = nodes.startDurable("n2", directory, "seeds", TestNodes.address(sender));
        ClientProcess process = process(true, Lease.SHOWN);
        ConsumerStream stream = consume(node, process);
        awaitLease(node, process);
        TestConsumers.awaitKnown(sender, 1);

        stream.closedByProgram();
        node.close();

        TestConsumers.awaitKnown(sender, 0);
    }

    @Test
    void aRemovalEndsAlsoTheProcessesWithoutALease() throws IOException {
        Rumor node = nodes.start("n1");
        ClientProcess frozen = process(true, Lease.SHOWN);
        ConsumerStream first = consume(node, frozen);
        ClientProcess starting = process(true, Lease.SHOWN);
        consume(node, starting);
        awaitLease(node, frozen);

        CompletableFuture<?> removal = session(node).consumers().remove("purge", "");
        await().until(() -> first.endReason().code() == ErrorCode.CONDITION_FAILED);
        CompletableFuture<Renewal> renewal = session(node).consumers().renew(starting.id(), 0);

        assertThat(renewal.exceptionally(_ -> Renewal.refused("cancelled"))
                        .join()
                        .untilMillis())
                .isEmpty();
        session(node).consumers().endProcess(frozen.id());
        removal.join();
    }

    @Test
    void aStoppingNodeAsksItsCachesForTheirWordAndThenWithdrawsThem() throws IOException {
        Rumor sender = nodes.start("n1");
        Rumor node = nodes.startDurable("n2", directory, "seeds", TestNodes.address(sender));
        ClientProcess cache = process(true, Lease.ENFORCED);
        ConsumerStream stream = open(node, cache).join();
        endAfterStream(node, stream, cache);
        awaitLease(node, cache);
        TestConsumers.awaitKnown(sender, 1);

        node.close();

        TestConsumers.awaitKnown(sender, 0);
    }

    private static void endAfterStream(Rumor node, ConsumerStream stream, ClientProcess process) {
        stream.next(batch -> {
            if (batch.isLast()) {
                session(node).consumers().endProcess(process.id());
            } else {
                endAfterStream(node, stream, process);
            }
        });
    }
}
