package dev.rumor.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.api.ChangeLog;
import dev.rumor.api.NodeException;
import dev.rumor.api.ServiceMemory;
import dev.rumor.api.Services;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.security.Rights;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.services.checks.EvidenceStore;
import dev.rumor.services.checks.OwnHealth;
import dev.rumor.services.registry.RegistrationStore;
import dev.rumor.services.registry.Timers;
import dev.rumor.wire.entries.CheckEvidence;
import dev.rumor.wire.entries.Registration;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/// The rules of `ServiceHeapIT`, without filling a heap.
class ServiceHeapTest {

    private static final CheckDefinition TTL = CheckDefinition.ttl(Duration.ofHours(1));

    private final TestNodes nodes = new TestNodes();
    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final AtomicReference<HealthNotice> notice = new AtomicReference<>(HealthNotice.NONE);

    /// Has no map, so a request that tries to write fails.
    private final RegistrationStore store = new RegistrationStore("n1", null, null, executor);

    private final OwnHealth health =
            new OwnHealth(CheckEvidence.NONE, new EvidenceStore(Optional.empty()), Timers.on(executor), notice::set);
    private final LocalServices services = new LocalServices(
            store,
            health,
            new ServiceEngine.Options(Optional.empty(), Map.of(), List.of(), false),
            null,
            executor,
            NOPLogger.NOP_LOGGER);

    @AfterEach
    void close() {
        nodes.close();
        onExecutor(services::close);
        executor.close();
    }

    @Test
    void registrationsCountWithTheirDecodedFormAndOnlyAnIgnoredMemberBecomesTooSmall() throws IOException {
        Rumor large = nodes.start("large");
        String seed = TestNodes.address(large);
        Rumor small = nodes.start("small", Map.of("seeds", seed, "key-capacity", "16KiB"))
                .ready()
                .join();
        await().until(() -> large.status().health().keys().limitedBy().equals("small"));

        assertThatThrownBy(() -> registerMany(large)).hasMessageContaining("the member small has a capacity");
        await().until(() -> small.instances("").size() == large.instances("").size());
        // An explicit capacity limits only the entries.
        assertThat(small.status().health().keys().memory()).isGreaterThan(32 << 10);

        registerMany(nodes.start("ignoring", Map.of("seeds", seed, "ignore-capacity-of", "small"))
                .ready()
                .join());
        await().until(() -> small.status().health().keys().problem().contains("too small"));
    }

    private static void registerMany(Rumor node) {
        ServiceDefinition web = ServiceDefinition.of("web", 80).withChecks(Collections.nCopies(16, TTL));
        IntStream.range(0, 30).forEach(k -> node.register(web.withId("i" + k)).join());
    }

    @Test
    void requestsAreRefusedBeforeTheirChecksFillTheHeap() {
        leaveRoom(ServiceMemory.MAX_REQUESTED, 0);
        ServiceDefinition web = ServiceDefinition.of("web", 80).withCheck(TTL);
        String excess = ServiceMemory.describeExcess(ServiceMemory.MAX_REQUESTED);

        assertRefused(
                services.register(Rights.ALL, ChangeLog.NONE, web, Services.OtherChecks.REMOVE),
                ErrorCode.QUOTA,
                excess);
        assertRefused(services.addCheck(Rights.ALL, ChangeLog.NONE, TTL.withId("disk")), ErrorCode.QUOTA, excess);
    }

    @Test
    void storedChecksThatExceedTheHeapAreCriticalAndRemainStored() {
        leaveRoom(ServiceMemory.MAX_RUNNING, 1);
        mapHas("running", Optional.of(instance("running", 1)));
        mapHas("suspended", Optional.of(instance("suspended", 1)));
        onExecutor(health::allChecksRun);

        assertThat(notice.get().isUnchecked())
                .as("checks without an item are critical")
                .isTrue();
        assertThat(notice.get().items()).extracting(HealthNotice.Item::state).containsOnly(HealthNotice.State.PASSING);
        services.updateCheck(Rights.ALL, "running", CheckStatus.PASSING, "").join();
        assertRefused(
                services.updateCheck(Rights.ALL, "suspended", CheckStatus.PASSING, ""),
                ErrorCode.NOT_KNOWN,
                "suspended");
        // A write of the instance would delete its stored checks, so only the notice has the maintenance.
        services.maintenance(Rights.ALL, ChangeLog.NONE, "suspended", true, "").join();
        assertThat(notice.get().items()).extracting(HealthNotice.Item::state).contains(HealthNotice.State.MAINTENANCE);

        mapHas("suspended", Optional.empty());
        await().until(() -> !notice.get().isUnchecked());
    }

    /// The limits follow the heap of the JVM. Copies of one check count against them, but need no memory.
    ///
    /// @param instances how many instances with one check still fit
    private void leaveRoom(long limit, int instances) {
        long checks = (limit - (instances + 1L) * ServiceMemory.INSTANCE_BYTES) / ServiceMemory.running(TTL);
        onExecutor(() -> store.stored().put(instance("filler", (int) checks - instances)));
    }

    private static Registration instance(String id, int checks) {
        CheckState state = new Contents.OfCheckState(id, id, "ttl", CheckStatus.PASSING, "", "", id).result();
        Registration.Check check = new Registration.Check(state, TTL.withId(id).withServiceId(id), false, false);
        return new Registration(ServiceDefinition.of(id, 80), false, Map.of(), Collections.nCopies(checks, check));
    }

    private void mapHas(String id, Optional<Registration> entry) {
        onExecutor(() -> services.entryChanged(RegistrationStore.path(id), entry, Instant.EPOCH, false));
    }

    private void onExecutor(Runnable task) {
        CompletableFuture.runAsync(task, executor).join();
    }

    private static void assertRefused(CompletableFuture<?> request, ErrorCode code, String text) {
        assertThatThrownBy(request::join)
                .hasMessageContaining(text)
                .satisfies(
                        failure -> assertThat(NodeException.of(failure).code()).isEqualTo(code));
    }
}
