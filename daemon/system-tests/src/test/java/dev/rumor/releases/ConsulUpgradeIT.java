package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Address;
import dev.rumor.consul.StrictWatcher;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients of the Consul API keep running while their daemon is upgraded.
@Tag("upgrades")
class ConsulUpgradeIT {

    /// A crash can raise a counted index, so only the daemon with portable ones is killed.
    @ParameterizedTest
    @ValueSource(strings = {"counted", "portable"})
    void watchersWithIndexesOfTheOldReleaseMissNoChange(String kind, @TempDir Path directory) {
        Address consul = new Address("127.0.0.1", DaemonProcess.freePorts(1).getFirst());
        try (Host host = new Host(directory, "n1", "--data-dir=data", "--consul-http=" + consul)) {
            start(host, Release.last(), "--consul-indexes=" + kind);
            set(host, "changed/k", "old");
            set(host, "same/k", "old");
            Map<String, StrictWatcher> watchers = new HashMap<>();
            Stream.of("changed/", "same/", "empty/").forEach(each -> watchers.put(each, new StrictWatcher(each)));
            watchers.values().forEach(each -> each.poll(consul, "1ms"));
            long unchanged = watchers.get("same/").index();
            set(host, "changed/k", "missed");
            if (kind.equals("counted")) {
                host.daemon().stop();
            }
            host.daemon().close();

            start(host, Release.CURRENT);
            watchers.get("changed/").follow(consul, Map.of("k", "missed"));
            watchers.get("same/").poll(consul, "1ms");
            assertThat(watchers.get("same/").index()).isEqualTo(unchanged);
            for (String value : List.of("1", "2", "1", "old")) {
                watchers.forEach((prefix, watcher) -> {
                    set(host, prefix + "k", value);
                    watcher.follow(consul, Map.of("k", value));
                });
            }
            StrictWatcher fresh = new StrictWatcher("same/");
            fresh.follow(consul, Map.of("k", "old"));
            assertThat(fresh.index()).isLessThan(Integer.MAX_VALUE);
        }
    }

    /// The keys become readable after the daemon has reported its start.
    private static void start(Host host, Release release, String... options) {
        host.start(release, options).awaitReady();
        await().until(() -> host.get("/v1/keys/missing").statusCode() == 404);
    }

    private static void set(Host host, String key, String value) {
        assertThat(host.send("PUT", "/v1/keys/" + key, value, BodyHandlers.ofString())
                        .statusCode())
                .isBetween(200, 204);
    }
}
