package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades the daemons of the last release one at a time, while its clients use all of them. The current
/// clients use the upgraded ones.
abstract class RollingUpgrade {

    static final int HOSTS = 5;

    /// How long a daemon keeps a tombstone.
    private static final Duration REMEMBERS_DELETIONS = Duration.ofMinutes(1);

    private final Map<Host, List<Writer>> writers = new HashMap<>();
    private final List<Watcher> watchers = new ArrayList<>();
    private final Set<Host> hostsWithService = new HashSet<>();
    private final List<Program> tails = new ArrayList<>();
    Release old;
    SecuredCluster cluster;
    List<Host> hosts;
    private Optional<Absences> absences = Optional.empty();

    @TempDir
    private Path directory;

    void startCluster(int size, String... options) throws IOException {
        old = Release.last();
        cluster = new SecuredCluster(directory, old);
        hosts = IntStream.rangeClosed(1, size)
                .mapToObj(k -> cluster.addHost("n" + k))
                .toList();
        String[] all = Stream.concat(Stream.of("--seeds", Host.addresses(hosts)), Stream.of(options))
                .toArray(String[]::new);
        hosts.forEach(host -> host.start(old, all));
        hosts.forEach(Host::awaitReady);
        cluster.awaitMembers(hosts);
    }

    @AfterEach
    void stop() throws IOException {
        if (cluster != null) { // null if the release is not built
            cluster.close();
        }
        allWriters().forEach(Writer::close);
    }

    void startClusterWithServices(int size) throws IOException {
        startCluster(size);
        cluster.awaitVersion(hosts, old.version(), List.of());
        for (Host host : hosts) {
            cluster.run(old, host, "service", "add", "web", "--port=8080");
            hostsWithService.add(host);
        }
        awaitServices(hosts);
    }

    void assertNoWarningAboutDeletions() {
        assertThat(cluster.getJson(hosts.getFirst(), "/v1/doctor")
                        .get("findings")
                        .valueStream())
                .map(finding -> finding.get("kind").asString())
                .doesNotContain("late_write", "deletions");
    }

    /// Five members hear each other directly. With `-Dupgrade.hosts=20`, reports also pass members of both releases.
    void startClusterAndWatchAbsences(int size) throws IOException {
        startClusterWithServices(Integer.getInteger("upgrade.hosts", size));
        absences = Optional.of(new Absences(cluster, hosts));
    }

    void upgradeAllWithHold() {
        hosts.forEach(host -> restart(host, CURRENT, "--max-cluster-version=" + old.version()));
        cluster.awaitVersion(hosts, old.version(), hosts);
    }

    /// Returns the downgraded host, which alone holds the cluster version back.
    Host upgradeAllAndDowngradeOne() {
        startClients();

        upgradeAllWithHold();

        Host downgraded = hosts.get(1);
        startWatcher(CURRENT, without(downgraded));
        tails.add(startReader(CURRENT, List.of(hosts.get(2)), "tail", "--json", "--from=start"));
        restart(downgraded, old);
        for (Host host : without(downgraded)) {
            restart(host, CURRENT);
        }
        cluster.awaitVersion(without(downgraded), old.version(), List.of(downgraded));
        Set<String> recordsSoFar = acknowledgedRecords();
        await("all records on the downgraded host")
                .until(() ->
                        new HashSet<>(cluster.query(old, downgraded, JavaClient::records)).containsAll(recordsSoFar));
        return downgraded;
    }

    /// @param last the only host that still runs the last release
    void completeUpgrade(Host last) {
        restart(last, CURRENT);
        cluster.awaitVersion(hosts, Release.CURRENT_CLUSTER_VERSION, List.of());
        assertNothingIsLost();
    }

    /// Ends the writers.
    void assertNothingIsLost() {
        awaitWrites(hosts);
        awaitServices(hosts);

        allWriters().forEach(Writer::close);
        allWriters().forEach(Writer::assertNoFailure);
        assertAllHaveTheKeys();
        assertAllHaveTheRecords();
        assertNoWarningAboutDeletions();
        absences.ifPresent(Absences::assertNoneIsFalse);
    }

    /// The whole upgrade. Grants from before and during the upgrade must work after it.
    void upgradeWithGrants() throws IOException {
        Path before = grant(old, hosts.getFirst(), "before");

        Host downgraded = upgradeAllAndDowngradeOne();
        Path during = grant(CURRENT, hosts.getFirst(), "during");
        await("the new grant at the downgraded host")
                .until(() -> cluster.getJson(downgraded, "/v1/tokens")
                        .findValuesAsString("name")
                        .contains("during"));
        completeUpgrade(downgraded);

        assertGrantWorksAt(downgraded, before);
        assertGrantWorksAt(downgraded, during);
    }

    /// Returns the file of a new token for [#assertGrantWorksAt].
    Path grant(Release client, Host host, String name) throws IOException {
        return Files.write(
                directory.resolve(name + ".token"),
                cluster.run(client, host, "access", "grant", name, "--allow=set ci/"));
    }

    /// Changes a key that no writer knows, so call this after [#completeUpgrade].
    void assertGrantWorksAt(Host upgraded, Path token) {
        for (Release release : List.of(old, CURRENT)) {
            try (JavaClient client = cluster.connect(release, upgraded, token)) {
                client.set("ci/release", release.version());
                assertThatThrownBy(() -> client.set("other", "1")).hasMessageContaining("lacks the right 'set'");
            }
        }
    }

    void startClients() {
        // Further hosts have no writers, because the load would grow with the square of their number.
        hosts.forEach(host -> writers.put(host, List.of()));
        for (Host host : hosts.subList(0, Math.min(HOSTS, hosts.size()))) {
            writers.put(
                    host,
                    List.of(
                            new Writer(host + "/old", () -> cluster.connect(old, host)),
                            new Writer(host + "/own", () -> cluster.connect(host.release(), host))));
        }
        awaitWrites(hosts);
        // The readers of all hosts move to the next host at each restart. The others wait for their host.
        startWatcher(old, hosts);
        startWatcher(old, List.of(hosts.get(2)));
        tails.add(startReader(old, hosts, "tail", "--json", "--from=start"));
    }

    private void startWatcher(Release release, List<Host> nodes) {
        watchers.add(new Watcher(startReader(release, nodes, "watch", "--json"), nodes));
    }

    /// One at a time, because several JVMs that start together can exceed the time limit for a handshake.
    private Program startReader(Release release, List<Host> nodes, String... arguments) {
        Program reader = cluster.startCommand(release, nodes, arguments);
        await("the first output of a reader")
                .failFast(() -> assertRuns(reader))
                .until(() -> !reader.outputLines().isEmpty());
        return reader;
    }

    /// A watcher gets a reset if its daemon has forgotten a deletion. Otherwise it must resume.
    void restart(Host host, Release release, String... options) {
        long start = System.nanoTime();
        awaitWatchers(); // they now lack only deletions that were requested after the start
        Map<Watcher, Long> resets = watchers.stream().collect(Collectors.toMap(watcher -> watcher, Watcher::resets));

        replaceDaemon(host, release, options);

        awaitWatchers();
        if (System.nanoTime() - start < REMEMBERS_DELETIONS.toNanos()) {
            resets.forEach((watcher, before) -> assertThat(watcher.resets())
                    .as("resets of the watcher of %s after the restart of %s", watcher.nodes(), host)
                    .isEqualTo(before));
        }
    }

    /// Waits until all watchers have passed a new write of each writer.
    private void awaitWatchers() {
        awaitWrites(hosts);
        List<String> ids =
                allChanges().map(Writer.Change::id).filter(Objects::nonNull).toList();
        for (Watcher watcher : watchers) {
            await("the watcher of " + watcher.nodes())
                    .failFast(this::assertClientsWork)
                    .until(() -> watcher.hasPassed(ids));
        }
    }

    /// The other hosts, including the one that was restarted before, accept writes while this one is stopped.
    private void replaceDaemon(Host host, Release release, String... options) {
        absences.ifPresent(Absences::assertNoneIsFalse);
        Instant stop = Instant.now();
        writers.get(host).forEach(Writer::daemonStops);
        host.daemon().stop();
        awaitWrites(without(host));
        awaitServices(without(host));

        Stream<String> seeds = Stream.of("--seeds", Host.addresses(hosts));
        host.start(release, Stream.concat(seeds, Stream.of(options)).toArray(String[]::new));
        host.awaitReady();
        writers.get(host).forEach(Writer::daemonIsReady);
        cluster.awaitMembers(hosts);
        absences.ifPresent(each -> each.restarted(host, stop));
        await("readiness of " + host).until(() -> host.get("/ready").statusCode() == 200);
        awaitServices(hosts);
    }

    /// Waits until each of these hosts lists the services of all of them as healthy.
    private void awaitServices(List<Host> running) {
        List<Host> providers =
                running.stream().filter(hostsWithService::contains).toList();
        List<String> names = providers.stream().map(Host::name).toList();
        for (Host host : providers) {
            await("the services at " + host)
                    .failFast(this::assertClientsWork)
                    .untilAsserted(() -> assertThat(healthyProviders(host)).containsAll(names));
        }
    }

    private List<String> healthyProviders(Host host) {
        return cluster.getJson(host, "/v1/services/web")
                .valueStream()
                .filter(instance -> instance.get("status").asString().equals("passing"))
                .map(instance -> instance.get("member").asString())
                .toList();
    }

    /// Waits until each writer of these hosts has begun and completed a round.
    void awaitWrites(List<Host> running) {
        Map<Writer, Integer> goals = new HashMap<>();
        running.forEach(host -> writers.get(host).forEach(each -> goals.put(each, each.requestRounds(2))));
        await("writes on " + running)
                .failFast(this::assertClientsWork)
                .until(() -> goals.keySet().stream().allMatch(each -> each.completedRounds() >= goals.get(each)));
    }

    private void assertClientsWork() {
        allWriters().forEach(Writer::assertNoFailure);
        readers().forEach(RollingUpgrade::assertRuns);
    }

    private static void assertRuns(Program reader) {
        assertThat(reader.isAlive())
                .withFailMessage(() -> "a reader has ended: " + reader.errorLines())
                .isTrue();
    }

    private void assertAllHaveTheKeys() {
        Map<String, String> expected = new TreeMap<>();
        Set<String> uncertain = new HashSet<>();
        allWriters().forEach(each -> {
            expected.putAll(each.keys());
            uncertain.addAll(each.uncertainKeys());
        });
        expected.keySet().removeAll(uncertain);
        Map<String, List<Writer.Change>> history = allChanges().collect(Collectors.groupingBy(Writer.Change::key));
        await("the same keys everywhere").failFast(this::assertClientsWork).untilAsserted(() -> {
            Map<String, String> keys = cluster.query(hosts.getFirst().release(), hosts.getFirst(), JavaClient::keys);
            for (Host host : hosts) {
                assertThat(cluster.query(old, host, JavaClient::keys))
                        .as(host.name())
                        .isEqualTo(keys);
            }
            watchers.forEach(watcher -> assertThat(watcher.keys(history)).isEqualTo(keys));
            keys.keySet().removeAll(uncertain);
            assertThat(keys).isEqualTo(expected);
        });
    }

    private void assertAllHaveTheRecords() {
        Set<String> acknowledged = acknowledgedRecords();
        await("each record once everywhere").failFast(this::assertClientsWork).untilAsserted(() -> {
            List<String> records = cluster.query(hosts.getFirst().release(), hosts.getFirst(), JavaClient::records);
            assertThat(records).doesNotHaveDuplicates().containsAll(acknowledged);
            for (Host host : hosts) {
                assertThat(cluster.query(old, host, JavaClient::records))
                        .as(host.name())
                        .isEqualTo(records);
            }
            for (Program tail : tails) {
                assertThat(SecuredCluster.events(tail))
                        .map(event -> event.path("id").asString() + " "
                                + event.path("payload").asString())
                        .containsExactlyInAnyOrderElementsOf(records);
            }
        });
    }

    private Set<String> acknowledgedRecords() {
        Set<String> records = new HashSet<>();
        allWriters().forEach(each -> records.addAll(each.records()));
        return records;
    }

    private Stream<Writer> allWriters() {
        return writers.values().stream().flatMap(List::stream);
    }

    private Stream<Writer.Change> allChanges() {
        return allWriters().flatMap(each -> each.changes().stream());
    }

    private Stream<Program> readers() {
        return Stream.concat(watchers.stream().map(Watcher::command), tails.stream());
    }

    List<Host> without(Host excluded) {
        return hosts.stream().filter(host -> host != excluded).toList();
    }
}
