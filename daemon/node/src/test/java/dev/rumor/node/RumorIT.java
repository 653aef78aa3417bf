package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.Wait;
import dev.rumor.host.NodeObserver;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings.Gossip;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("node")
class RumorIT {

    private final List<Rumor> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(Rumor::close);
    }

    @Test
    void allNodesReceiveEachRecordOnceAndInOrder() throws IOException {
        List<Rumor> three = cluster(3);
        List<List<String>> received =
                three.stream().map(RumorIT::collectRecords).toList();
        IntStream.range(0, 500).forEach(k -> three.getFirst().broadcast("news", bytes("record " + k)));
        List<String> all = IntStream.range(0, 500).mapToObj(k -> "record " + k).toList();
        received.forEach(each -> await().untilAsserted(() -> assertThat(each).isEqualTo(all)));
    }

    @Test
    void aRecordKeepsItsIdTopicAndPayload() throws IOException {
        Rumor node = start("n1");
        List<ReceivedRecord> received = new CopyOnWriteArrayList<>();
        node.subscribe(received::add);
        String id = node.broadcast("späh", new byte[] {0, -1}).join().toString();
        await().until(() -> received.size() == 1);
        assertThat(received.getFirst().id()).hasToString(id);
        assertThat(id).matches("n1~[0-9a-z]{6}/[0-9a-z]{12}");
        assertThat(received.getFirst().topic()).isEqualTo("späh");
        assertThat(received.getFirst().payload()).containsExactly(0, -1);
    }

    @Test
    void aViewShowsEachRecordAndCannotChangeTheLog() throws IOException {
        Rumor node = start("n1");
        List<String> received = new CopyOnWriteArrayList<>();
        node.subscribeInPlace(view -> received.add(view.id()
                + view.topic()
                + StandardCharsets.UTF_8.decode(view.payload())
                + view.payload().isReadOnly()));
        List<CompletableFuture<String>> sent = IntStream.range(0, 300)
                .mapToObj(k -> node.broadcast("t" + k, bytes("x".repeat(k)))
                        .thenApply(id -> id + "t" + k + "x".repeat(k) + true))
                .toList();
        List<String> expected = sent.stream().map(CompletableFuture::join).toList();
        await().untilAsserted(() -> assertThat(received).isEqualTo(expected));
    }

    @Test
    void broadcastsBeforeTheNodeIsReadyKeepTheirOrder() throws IOException {
        Rumor node = start("n1", Map.of("seeds", "127.0.0.1:1"));
        List<CompletableFuture<RecordId>> broadcasts = IntStream.range(0, 20)
                .mapToObj(k -> node.broadcast("", bytes("early")))
                .toList();
        assertThat(broadcasts.stream().map(each -> each.join().number()))
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void aRestartedNodeReceivesTheRecordsThatItMissed() throws IOException {
        List<Rumor> three = cluster(3);
        Rumor leaving = three.getLast();
        String name = leaving.name();
        leaving.broadcast("", bytes("before")).join();
        Rumor staying = three.getFirst();
        await().until(() -> staying.status().records() == 1);
        leaving.close();
        staying.broadcast("", bytes("meanwhile")).join();
        Rumor back = start(name, Map.of("listen", leaving.address().toString(), "seeds", address(staying)));
        List<String> received = new CopyOnWriteArrayList<>();
        back.subscribe(
                ReadOptions.start(),
                each -> received.add(each instanceof ReadEvent.Received event ? text(event.record()) : "gap"));
        await().untilAsserted(() -> assertThat(received).containsExactlyInAnyOrder("before", "meanwhile"));
        await().until(() ->
                three.stream().limit(2).allMatch(each -> each.status().connected() == 2));
    }

    @Test
    void withoutEagerPushGossipDeliversAllRecords() throws IOException {
        List<Rumor> three = cluster(3, false);
        List<List<String>> received =
                three.stream().map(RumorIT::collectRecords).toList();
        three.forEach(each -> each.broadcast("", bytes("from " + each.name())));
        received.forEach(each -> await().untilAsserted(
                        () -> assertThat(each).containsExactlyInAnyOrder("from n1", "from n2", "from n3")));
    }

    @Test
    void onAStableNetworkEachNodeReceivesEachRecordOnce() throws IOException {
        AtomicLong receivedCount = new AtomicLong();
        List<Rumor> three = new ArrayList<>();
        for (int k = 1; k <= 3; k++) {
            String seeds = three.stream().map(RumorIT::address).collect(Collectors.joining(","));
            // On a slow machine, frequent gossip would request records that are already being sent.
            Config config = config("n" + k, Map.of("seeds", seeds, "gossip-interval", "1m"));
            three.add(closeLater(Rumor.start(
                    config,
                    (event, effects) -> receivedCount.addAndGet(receivedRecords(event)),
                    settings -> settings)));
        }
        await().until(() -> three.stream().allMatch(each -> each.status().connected() == 2));
        List<List<String>> received =
                three.stream().map(RumorIT::collectRecords).toList();
        for (int k = 0; k < 300; k++) {
            three.get(k % 3).broadcast("", bytes("record " + k));
        }
        received.forEach(each -> await().until(() -> each.size() == 300));
        await().until(() -> three.stream().allMatch(RumorIT::isCommitted));
        assertThat(receivedCount.get()).isEqualTo(2 * 300);
    }

    @Test
    void committedRecordsAreTrimmedUnderLoad() throws IOException {
        List<Rumor> three = new ArrayList<>();
        for (int k = 1; k <= 3; k++) {
            String seeds = three.stream().map(RumorIT::address).collect(Collectors.joining(","));
            three.add(start("n" + k, Map.of("seeds", seeds, "retain-bytes", "1MiB")));
        }
        await().until(() -> three.stream().allMatch(each -> each.status().connected() == 2));
        AtomicInteger stored = new AtomicInteger();
        for (int k = 0; k < 3_000; k++) {
            three.get(k % 3).broadcast("", new byte[10_000]).thenAccept(id -> stored.incrementAndGet());
        }
        await().untilAsserted(() -> assertThat(three).allSatisfy(each -> {
            assertThat(each.host().tcp().state().join().status().waiting()).isZero();
            assertThat(each.status().bytes()).isLessThanOrEqualTo(1 << 20);
            assertThat(isCommitted(each)).isTrue();
        }));
        assertThat(stored.get()).isPositive();
        three.get(1).broadcast("", new byte[10_000]).join();
    }

    /// Whether all members have stored all records that this node has stored.
    private static boolean isCommitted(Rumor node) {
        return node.status().logs().stream().allMatch(Status.Log::isCommitted);
    }

    @Test
    void aSlowSubscriberDoesNotDelayOthersAndReceivesAllRecords() throws Exception {
        Rumor node = start("n1");
        CountDownLatch released = new CountDownLatch(1);
        List<String> slow = new CopyOnWriteArrayList<>();
        node.subscribe(record -> {
            awaitUninterruptibly(released);
            slow.add(text(record));
        });
        List<String> fast = collectRecords(node);
        List<String> all =
                IntStream.range(0, 1_000).mapToObj(k -> "record " + k).toList();
        all.forEach(each -> node.broadcast("", bytes(each)));
        await().untilAsserted(() -> assertThat(fast).isEqualTo(all));
        assertThat(slow).isEmpty();
        released.countDown();
        await().untilAsserted(() -> assertThat(slow).isEqualTo(all));
    }

    @Test
    void aSubscriberThatIsTooSlowReceivesAGap() throws Exception {
        Rumor node = start("n1", Map.of("retain-bytes", "64KiB", "retain-hard", "2MiB"));
        CountDownLatch released = new CountDownLatch(1);
        List<Long> received = new CopyOnWriteArrayList<>();
        List<Long> sent = new CopyOnWriteArrayList<>();
        AtomicLong missed = new AtomicLong();
        node.subscribe(ReadOptions.now(), each -> {
            switch (each) {
                case ReadEvent.Received event -> {
                    awaitUninterruptibly(released);
                    received.add(event.record().id().number());
                }
                case ReadEvent.Gap gap ->
                    missed.addAndGet(sent.stream()
                            .filter(number -> gap.records().first().number() <= number
                                    && number <= gap.records().last())
                            .count());
            }
        });
        // The batches of the subscription also keep up to 8 MiB.
        for (int k = 0; k < 2_500; k++) {
            sent.add(node.broadcast("", new byte[4 << 10]).join().number());
            if (k % 100 == 0) {
                await().until(() -> node.status().bytes() <= (1024 + 32) << 10);
            }
        }
        await().until(() -> node.status().bytes() <= (1024 + 32) << 10);
        released.countDown();
        await().until(() -> received.size() + missed.get() == 2_500);
        assertThat(missed.get()).isPositive();
        assertThat(received)
                .as("the log keeps unread records beyond --retain-bytes")
                .hasSizeGreaterThan(2_230);
        assertThat(received).isSorted().endsWith(sent.getLast());
        await().until(() -> node.status().bytes() <= 64 << 10);
    }

    @Test
    void combinedBroadcastsKeepTheirOrderAndCompleteIndependently() throws IOException {
        Rumor node = start("n1").ready().join();
        List<String> received = collectRecords(node);
        CountDownLatch added = new CountDownLatch(1);
        node.host().tcp().loop().execute(() -> awaitUninterruptibly(added));
        CompletableFuture<RecordId> first = node.broadcast("", bytes("1"));
        CompletableFuture<RecordId> second = node.broadcast("", bytes("2"));
        CompletableFuture<Long> distance = first.thenApply(id -> second.join().number() - id.number());
        node.broadcast("", bytes("3"), Wait.local());
        node.broadcast("", bytes("4"));
        added.countDown();

        assertThat(distance.join()).isEqualTo(1);
        await().untilAsserted(() -> assertThat(received).containsExactly("1", "2", "3", "4"));
        node.close();
        for (int k = 0; k < 2; k++) {
            assertThatThrownBy(() -> node.broadcast("", bytes("late")).join()).hasMessageContaining("stopped");
        }
    }

    @Test
    void anExceptionOfASubscriberIsReportedAndEndsOnlyItsSubscription() throws IOException {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        List<Throwable> reported = new CopyOnWriteArrayList<>();
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> reported.add(thrown));
        try {
            Rumor node = start("n1");
            List<String> failing = new CopyOnWriteArrayList<>();
            node.subscribe(record -> {
                failing.add(text(record));
                throw new IllegalStateException("thrown by a subscriber");
            });
            List<String> other = collectRecords(node);
            node.broadcast("", bytes("one")).join();
            node.broadcast("", bytes("two")).join();
            await().dontCatchUncaughtExceptions().until(() -> other.size() == 2 && !reported.isEmpty());
            assertThat(failing).containsExactly("one");
            assertThat(reported).singleElement().hasToString("java.lang.IllegalStateException: thrown by a subscriber");
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
    }

    @Test
    void aRecordAboveTheLimitIsRefusedImmediately() throws IOException {
        Rumor node = start("n1", Map.of("max-payload", "1KiB"));
        assertThatThrownBy(() -> node.broadcast("", new byte[1_025]))
                .hasMessage("the payload has 1025 bytes, and the limit is 1024 (--max-payload)");
        assertThatThrownBy(() -> node.broadcast("t".repeat(256), new byte[0]))
                .hasMessage("the topic has 256 bytes, and the limit is 255");
    }

    @Test
    void aSecondNodeWithTheSameNameEndsWithAnError() throws IOException {
        List<Rumor> two = cluster(2);
        Rumor second = start("n1", Map.of("seeds", address(two.getLast())));
        assertThatThrownBy(() -> second.ended().join())
                .cause()
                .isInstanceOf(RumorException.class)
                .hasMessageContaining("n1");
        assertThat(two.getFirst().ended()).isNotDone();
    }

    @Test
    void nodesOfDifferentClustersDoNotConnect() throws IOException {
        Rumor one = start("n1");
        Rumor other = start("n2", Map.of("cluster", "other", "seeds", address(one)));
        other.ready().join();
        other.broadcast("", bytes("for the other cluster")).join();
        assertThat(one.members()).hasSize(1);
        assertThat(other.status().connected()).isZero();
    }

    @Test
    void aNodeThatIsClosedUnderLoadLosesNoAcknowledgedRecords() throws IOException {
        Rumor one = start("n1");
        Rumor other = start("n2", Map.of("seeds", address(one)));
        await().until(() -> other.status().connected() == 1);
        List<CompletableFuture<Boolean>> answers = IntStream.range(0, 20_000)
                .mapToObj(k -> one.broadcast("", new byte[500]).handle((id, refused) -> refused == null))
                .toList();
        one.close();
        long acknowledged = answers.stream().filter(CompletableFuture::join).count();
        assertThat(acknowledged).isPositive();
        await().until(() -> other.status().records() == acknowledged);
    }

    @Test
    void withADeliveryBudgetEachNodeReceivesEachRecordOnce() throws IOException {
        Map<String, AtomicLong> receivedByNode = new TreeMap<>();
        List<Rumor> four = new ArrayList<>();
        for (int k = 1; k <= 4; k++) {
            AtomicLong receivedCount = new AtomicLong();
            receivedByNode.put("n" + k, receivedCount);
            String seeds = four.stream().map(RumorIT::address).collect(Collectors.joining(","));
            Config config = config("n" + k, Map.of("seeds", seeds, "delivery-budget", "2s", "gossip-interval", "1m"));
            four.add(closeLater(Rumor.start(
                    config,
                    (event, effects) -> receivedCount.addAndGet(receivedRecords(event)),
                    settings -> settings)));
        }
        await().until(() -> four.stream().allMatch(each -> each.status().connected() == 3));
        List<List<String>> received = four.stream().map(RumorIT::collectRecords).toList();
        for (int k = 0; k < 400; k++) {
            four.get(k % 4).broadcast("", bytes("record " + k)).join();
        }
        received.forEach(each -> await().until(() -> each.size() == 400));
        assertThat(received).allSatisfy(each -> assertThat(each).doesNotHaveDuplicates());
        assertThat(receivedByNode.values())
                .allSatisfy(receivedCount -> assertThat(receivedCount).hasValue(300));
    }

    @Test
    void aNodeThatIsClosedWithinTheDeliveryBudgetLosesNoAcknowledgedRecords() throws IOException {
        Rumor one = start("n1", Map.of("delivery-budget", "1m"));
        Rumor other = start("n2", Map.of("seeds", address(one), "delivery-budget", "1m"));
        await().until(() -> other.status().connected() == 1);
        for (int k = 0; k < 10; k++) {
            one.broadcast("", bytes("from one")).join();
            other.broadcast("", bytes("from the other")).join();
        }
        one.close();
        await().until(() -> other.status().records() == 20);
    }

    @Test
    void aClosedNodeRefusesBroadcasts() throws IOException {
        Rumor node = start("n1");
        node.close();
        assertThatThrownBy(() -> node.broadcast("", bytes("late")).join()).hasMessageContaining("the node has stopped");
        node.close();
    }

    // --- helper methods

    private List<Rumor> cluster(int size) throws IOException {
        return cluster(size, true);
    }

    private List<Rumor> cluster(int size, boolean eagerPush) throws IOException {
        List<Rumor> cluster = new ArrayList<>();
        for (int k = 1; k <= size; k++) {
            String seeds = cluster.stream().map(RumorIT::address).collect(Collectors.joining(","));
            Config config = config("n" + k, Map.of("seeds", seeds));
            cluster.add(closeLater(Rumor.start(
                    config,
                    NodeObserver.NONE,
                    settings -> settings.withGossip(new Gossip(Duration.ofMillis(50), 3, eagerPush)))));
        }
        await().until(() -> cluster.stream().allMatch(each -> each.status().connected() == size - 1));
        return cluster;
    }

    private Rumor start(String name) throws IOException {
        return start(name, Map.of());
    }

    private Rumor start(String name, Map<String, String> settings) throws IOException {
        return closeLater(Rumor.start(config(name, settings)));
    }

    private Rumor closeLater(Rumor node) {
        nodes.add(node);
        return node;
    }

    private static Config config(String name, Map<String, String> settings) {
        Map<String, String> all =
                new HashMap<>(Map.of("name", name, "listen", ReservedPorts.address(), "gossip-interval", "50ms"));
        all.put("ephemeral", "true");
        all.putAll(settings);
        return Config.of(all);
    }

    private static String address(Rumor node) {
        return node.address().toString();
    }

    private static List<String> collectRecords(Rumor node) {
        List<String> received = new CopyOnWriteArrayList<>();
        node.subscribe(record -> received.add(text(record)));
        return received;
    }

    private static long receivedRecords(Event event) {
        return event instanceof Event.Received received && received.message() instanceof Message.Runs runs
                ? runs.runs().stream().mapToLong(Run::count).sum()
                : 0;
    }

    private static String text(ReceivedRecord record) {
        return record.text().orElseThrow();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
