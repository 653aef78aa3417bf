package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.rumor.client.Health;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.ClusterResults;
import dev.rumor.state.entry.Limits;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("limits")
class KeyCapacityTest {

    private static final long MIB = 1 << 20;

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        nodes.close();
    }

    private Map<String, String> durable(String... more) {
        Map<String, String> settings = new HashMap<>(Map.of("ephemeral", "false", "data-dir", directory.toString()));
        for (int k = 0; k < more.length; k += 2) {
            settings.put(more[k], more[k + 1]);
        }
        return settings;
    }

    private static Health.Keys keys(Rumor node) {
        return node.status().health().keys();
    }

    private static void set(Rumor node, String prefix, int count) {
        for (int k = 0; k < count; k++) {
            node.set(prefix + k, new byte[1_000_000]).join();
        }
    }

    // --- derived limits

    @ParameterizedTest
    @CsvSource({"128, 28", "256, 73", "512, 163", "1024, 342"})
    void theCapacityFollowsTheHeap(long heapMib, long capacityMib) {
        Limits limits = MachineLimits.keys(NodeConfig.of(durable()), heapMib * MIB);
        assertThat(limits.capacity()).isEqualTo(capacityMib * MIB);
        assertThat(limits.maxMemory()).isEqualTo(2 * limits.capacity());
    }

    @ParameterizedTest
    @CsvSource({"1MiB, 163", "250MiB, 250", "1TiB, 290"})
    void aLimitThatTheUserHasSetRaisesTheCapacityAsFarAsTheHeapAllows(String limit, long capacityMib) {
        Limits limits = MachineLimits.keys(NodeConfig.of(durable("max-keys-bytes", limit)), 512 * MIB);
        assertThat(limits.capacity() / MIB).isEqualTo(capacityMib);
    }

    @ParameterizedTest
    @CsvSource({"10240, 4864", "1024, 256", "100, 25", "0, 1"})
    void aDiskHoldsTheLogAndTwoCopiesOfTheKeys(long diskMib, long capacityMib) {
        assertThat(DiskCapacity.of(diskMib * MIB, 512 * MIB)).isEqualTo(capacityMib * MIB);
    }

    @Test
    void aSmallHeapReducesOnlyTheDefaultSizeOfALogThatIsNotLargerYet() throws IOException {
        assertThat(retained(durable(), 512)).isEqualTo(256);
        assertThat(retained(durable(), 128)).isEqualTo(64);
        assertThat(retained(Map.of("ephemeral", "true"), 128)).isEqualTo(16);
        assertThat(retained(durable("retain-bytes", "200MiB"), 128)).isEqualTo(200);
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("log-00000001.seg").toFile(), "rw")) {
            file.setLength(100 * MIB);
        }
        assertThat(retained(durable(), 128)).isEqualTo(256);
    }

    private static long retained(Map<String, String> settings, long heapMib) {
        return MachineLimits.withLogForHeap(NodeConfig.of(settings), heapMib * MIB)
                        .get(NodeSettings.RETAIN_BYTES)
                / MIB;
    }

    // --- nodes

    @Test
    void aWriterRefusesWhatAMemberCannotHold() throws IOException {
        Rumor large = nodes.start("large");
        nodes.start("small", Map.of("seeds", TestNodes.address(large), "key-capacity", "3MiB"));
        await().until(() -> keys(large).limitedBy().equals("small"));
        set(large, "k", 2);
        assertThatThrownBy(() -> set(large, "more", 1)).hasMessageContaining("the member small has a capacity");
        assertThat(keys(large))
                .isEqualTo(ClusterResults.keys(2, 1_000_000, 2_000_804, 512 * MIB, 2_097_404, 3 * MIB, "small", ""));
        large.delete("k0").join();
        set(large, "more", 1);
    }

    /// The entries of the instances need less than the capacity, and their decoded form more than twice as much.
    @Test
    void decodedInstancesUseTheHeapBeyondAnExplicitCapacity() throws IOException {
        Rumor large = nodes.start("large");
        Map<String, String> settings = durable("seeds", TestNodes.address(large), "key-capacity", "32KiB");
        Rumor small = nodes.start("small", settings);
        await().until(() -> keys(large).limitedBy().equals("small"));
        for (int k = 0; k < 50; k++) {
            (k % 2 == 0 ? large : small)
                    .register(ServiceDefinition.of("s" + k, 80))
                    .join();
        }
        await().until(() -> small.instances("").size() == 50);
        assertThat(keys(small).memory()).isGreaterThan(80 << 10);
        assertThatThrownBy(() -> large.set("k", new byte[16 << 10]).join())
                .hasMessageContaining("small has a capacity");

        small.close();
        Rumor restarted = nodes.start("small", settings);
        restarted.set("k", new byte[100]).join();
        assertThat(restarted.instances("")).hasSize(50);

        Rumor writer = nodes.start("writer", Map.of("seeds", TestNodes.address(large), "ignore-capacity-of", "small"));
        writer.set("k", new byte[64 << 10]).join();
        await().until(() -> keys(restarted).problem().contains("too small"));
        writer.delete("k").join();
        await().ignoreExceptions()
                .until(() -> keys(restarted).problem().isEmpty()
                        && restarted.instances("").size() == 50);
    }

    /// Returns two large members, and a durable one that is too small for the three keys of the cluster.
    private List<Rumor> outgrowDurableMember(boolean areOthersEphemeral) throws IOException {
        Map<String, String> log = Map.of("retain-bytes", "2MiB", "retain-hard", "16MiB", "ignore-capacity-of", "small");
        Function<String, Map<String, String>> storage = name -> areOthersEphemeral
                ? new HashMap<>()
                : durable("data-dir", directory.resolve(name).toString());
        Map<String, String> large = storage.apply("large");
        large.putAll(log);
        String seed = TestNodes.address(nodes.start("large", large));
        Map<String, String> other = storage.apply("other");
        other.put("seeds", seed);
        nodes.start("other", other);
        Map<String, String> small =
                durable("data-dir", directory.resolve("small").toString(), "seeds", seed, "key-capacity", "1MiB");
        small.putAll(log);
        nodes.start("small", small);
        List<Rumor> members = List.copyOf(nodes.all());
        await().until(() -> members.stream()
                .allMatch(each -> TestNodes.seesCompleteCluster(each, 3)
                        && each.status().health().synchronised()));
        set(members.getFirst(), "k", 3);
        await().until(() -> keys(members.getLast()).problem().contains("too small"));
        return members;
    }

    @Test
    void aSmallMemberConfirmsNothingAndKeepsItsLogSmall() throws IOException {
        List<Rumor> members = outgrowDurableMember(false);
        Rumor large = members.getFirst();
        Rumor small = members.getLast();
        List<KeyChange> change = List.of(KeyChange.set("k0", new byte[1]));
        assertThat(large.write(change, Wait.all(Duration.ofMillis(300))).join().missing())
                .contains("small");

        set(large, "k", 30);
        await().until(() -> small.status().logs().stream().anyMatch(each -> each.begin() > 0)
                && small.status().bytes() < 16 * MIB);
        assertThat(keys(small).memory()).isLessThanOrEqualTo(2 * MIB);
    }

    @Test
    void aSmallMemberKeepsTheKeysThatOnlyEphemeralMembersHaveApplied() throws IOException {
        List<Rumor> members = outgrowDurableMember(true);
        Rumor large = members.getFirst();
        Rumor small = members.getLast();
        for (int k = 0; k < 30; k++) {
            large.set("more" + k, new byte[1_000_000]).join();
            long written = stored(large, "large");
            await().pollInterval(Duration.ofMillis(10)).until(() -> stored(small, "large") >= written);
        }
        assertThat(small.status().bytes()).isGreaterThan(30_000_000);

        members.forEach(Rumor::close);
        Rumor enlarged = nodes.start(
                "small", durable("data-dir", directory.resolve("small").toString()));
        await().ignoreExceptions().until(() -> enlarged.list("").size() == 33);
    }

    private static long stored(Rumor node, String writer) {
        return node.status().logs().stream()
                .filter(each -> each.origin().startsWith(writer + "~"))
                .mapToLong(each -> each.stored())
                .sum();
    }

    @Test
    void deletionsPassAFullLogAndHelpASmallMember() throws IOException {
        Map<String, String> log = Map.of("retain-bytes", "2MiB", "retain-hard", "8MiB", "ignore-capacity-of", "small");
        Rumor large = nodes.start("large", log);
        Map<String, String> settings = durable("seeds", TestNodes.address(large), "key-capacity", "1MiB");
        settings.putAll(log);
        Rumor small = nodes.start("small", settings);
        await().until(() -> nodes.all().stream().allMatch(each -> TestNodes.seesCompleteCluster(each, 2)));
        set(large, "k", 3);
        await().until(() -> keys(small).problem().contains("too small"));

        set(large, "k", 14);
        for (int k = 1; k < 14; k++) {
            large.delete("k" + k).join();
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> keys(small).problem().isEmpty());
        assertThat(small.list("")).hasSize(1);
    }

    private Rumor startMember(String name, int logMib, Rumor... seeds) throws IOException {
        Map<String, String> settings =
                durable("data-dir", directory.resolve(name).toString(), "key-capacity", "1MiB");
        settings.putAll(Map.of("retain-bytes", "1MiB", "retain-hard", logMib + "MiB", "max-payload", "128KiB"));
        for (Rumor seed : seeds) {
            settings.put("seeds", TestNodes.address(seed));
        }
        return nodes.start(name, settings);
    }

    private List<Rumor> startMembers(int logMib) throws IOException {
        Rumor first = startMember("a", logMib);
        return List.of(first, startMember("b", logMib, first), startMember("c", logMib, first));
    }

    /// Each member fills the capacity while the others are stopped.
    private List<Rumor> startMembersThatAreAllTooSmall(int logMib) throws IOException {
        List<Rumor> empty = startMembers(logMib);
        await().until(() -> empty.stream()
                .allMatch(each ->
                        TestNodes.seesCompleteCluster(each, 3) && each.list("").isEmpty()));
        empty.forEach(Rumor::close);
        for (String name : List.of("a", "b", "c")) {
            try (Rumor alone = startMember(name, logMib)) {
                for (int k = 0; k < 9; k++) {
                    alone.set(name + k, new byte[100_000]).join();
                }
            }
        }
        List<Rumor> members = startMembers(logMib);
        await().until(() ->
                members.stream().allMatch(each -> keys(each).problem().contains("too small")));
        return members;
    }

    private static void assertThatDeletionsHeal(List<Rumor> members) {
        for (String writer : List.of("c", "a", "b")) {
            for (int k = 1; k < 9; k++) {
                members.getLast().delete(writer + k).join();
            }
        }
        for (Rumor each : members) {
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(each.list("")).map(KeyValue::key).containsExactly("a0", "b0", "c0"));
        }
    }

    @Test
    void deletionsPassFullLogsIfAllMembersAreTooSmall() throws IOException {
        List<Rumor> members = startMembersThatAreAllTooSmall(2);
        assertThatThrownBy(() -> {
                    for (int k = 0; k < 1_000; k++) {
                        members.getLast().broadcast("", new byte[100_000]).join();
                    }
                })
                .hasMessageContaining("the log is full");
        assertThatDeletionsHeal(members);
        for (Rumor each : members) {
            await().ignoreExceptions()
                    .until(() -> each.set("new", new byte[100_000]).join() != null);
        }
    }

    @Test
    void membersThatAreAllTooSmallAcceptDeletionsAfterARestart() throws IOException {
        startMembersThatAreAllTooSmall(16).forEach(Rumor::close);
        assertThatDeletionsHeal(startMembers(16));
    }

    @Test
    void aSavedMapThatIsTooLargeRemainsUntilTheNodeHasMoreMemory() throws IOException {
        try (Rumor first = nodes.start("n1", durable())) {
            set(first, "k", 10);
        }
        try (Rumor small = nodes.start("n1", durable("key-capacity", "1MiB", "retain-bytes", "1MiB"))) {
            assertThat(keys(small).problem())
                    .contains("too small", "at least 10.0 MiB", "can hold 2 MiB", "--key-capacity");
            assertThatThrownBy(() -> small.get("k0")).hasMessageContaining("too small");
        }
        assertThat(nodes.start("n1", durable()).list("")).hasSize(10);
    }

    @Test
    void theLogReportsEachChangeOnce() {
        Logger logger = new LoggerContext().getLogger("rumor.n1");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        KeyLimitLog log = new KeyLimitLog(logger);
        for (int memory : new int[] {50, 85, 90, 300, 300, 75, 10}) {
            log.check(ClusterResults.keys(1, 100, 1, 100, memory, 100, "n2", memory > 200 ? "too small" : ""));
        }
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "the keys use 85 % of the capacity of n2 (100 B); at this limit, new keys are refused",
                        "too small",
                        "this node holds the keys of its cluster again",
                        "the keys use only 10 % of their limits again");
    }
}
