package dev.rumor.trial.soak;

import static org.awaitility.Awaitility.await;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceWatch;
import dev.rumor.client.Subscription;
import dev.rumor.client.Wait;
import dev.rumor.dns.DnsTestClient;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Keys, instances, clients and members that come and go. No name is used twice, so a table that keeps one grows.
/// The daemons take turns, but only the first one gets the many reads that fill the caches.
@NullMarked
final class Churn implements AutoCloseable {

    /// Together, they delete 360,000 keys and let 100,000 expire. The buckets have room for 295,000 and 74,000.
    static final int FILLS = 100;

    static final int READS_PER_FILL = 100;

    private static final byte[] VALUE = new byte[32];
    private static final Duration SHORT_TTL = Duration.ofSeconds(3);

    /// Long names fill the caches that count bytes with fewer requests.
    private static final String PADDING = "x".repeat(250);

    private final Path directory;
    private final List<Daemon> daemons;
    private final List<RumorClient> clients;

    Churn(Path directory, List<Daemon> daemons) {
        this.directory = directory;
        this.daemons = daemons;
        this.clients = daemons.stream().map(Daemon::connect).toList();
    }

    private Daemon daemon(int round) {
        return daemons.get(round % daemons.size());
    }

    private RumorClient client(int round) {
        return clients.get(round % clients.size());
    }

    /// A large step towards the limits.
    void fill(int number) throws IOException {
        client(number).write(deletions("filled/" + number + "/", 3_600), Wait.local());
        client(number).write(expiring("ended/" + number + "/", 1_000, SHORT_TTL), Wait.all(TestTimeout.LIMIT));
        reads(number, READS_PER_FILL);
        rollout(number);
    }

    /// A little of everything but members.
    void round(int number) throws IOException {
        keys(number);
        reads(FILLS + number, 5);
        instances(number);
        watchers(number);
        if (number % 5 == 0) {
            rollout(FILLS + number);
        }
    }

    private void keys(int round) {
        RumorClient client = client(round);
        client.write(changes("deleted/" + round + "/", 40), Wait.local());
        client.write(deletions("deleted/" + round + "/", 40), Wait.local());
        client.write(expiring("expiring/" + round + "/", 40, SHORT_TTL), Wait.local());
        client.write(changes("overwritten/", 10), Wait.local());
        client.broadcast("topic-" + round, new byte[4_096]);
    }

    private static List<KeyChange> deletions(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(k -> KeyChange.delete(prefix + k))
                .toList();
    }

    private static List<KeyChange> changes(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(k -> KeyChange.set(prefix + k, VALUE))
                .toList();
    }

    private static List<KeyChange> expiring(String prefix, int count, Duration ttl) {
        return changes(prefix, count).stream().map(each -> each.ttl(ttl)).toList();
    }

    private void reads(int round, int count) throws IOException {
        Daemon first = daemons.getFirst();
        List<KeyChange> keys = expiring("read/" + round + "/" + PADDING, count, Duration.ofMinutes(2));
        client(0).write(keys, Wait.local());
        for (int k = 0; k < count; k++) {
            first.getFromConsulApi("/v1/kv/" + keys.get(k).key());
            first.getFromConsulApi("/v1/health/service/web?tag=" + round + "-" + k + PADDING.substring(20));
        }
        DnsTestClient.udp(first.dns(), DnsTestClient.query("tag-" + round + ".web.service.rumor.", "SRV", 0));
    }

    /// Each round replaces an instance of a service that remains, and a whole service.
    private void instances(int round) {
        RumorClient client = client(round);
        client.register(ServiceDefinition.of("web", 80)
                .withId("web-" + round)
                .withTags(List.of("tag-" + round))
                .withCheck(CheckDefinition.ttl(Duration.ofSeconds(5))));
        client.updateCheck("service:web-" + round, CheckStatus.PASSING, "round " + round);
        client.register(ServiceDefinition.of("job-" + round, 80)
                .withCheck(CheckDefinition.tcp(daemon(round + 1).dns().toString())));
        int earlier = round - 3 * daemons.size();
        if (earlier >= 0) {
            client.deregister("web-" + earlier);
            client.deregister("job-" + earlier);
        }
    }

    private void watchers(int round) throws IOException {
        try (RumorClient client = daemon(round).connect();
                KeyWatch keys = client.watch("overwritten/", null);
                ServiceWatch instances = client.watchService("job-" + round);
                Subscription records = client.subscribe(ReadOptions.now())) {
            keys.next();
            instances.next();
            client.broadcast("news", VALUE);
            records.next();
        }
        Daemon first = daemons.getFirst();
        first.abandonStream("/v1/keys?prefix=read/" + round + "/");
        first.abandonStream("/v1/services/job-" + round);
        first.getFromConsulApi("/v1/health/service/job-" + round + "?index=1&wait=10ms");
    }

    private void rollout(int round) {
        RolloutPlan plan = RolloutPlan.of(changes("staged/" + round + "/", 1));
        client(round).abortRollout(client(round).startRollout(plan).id());
    }

    /// A new member joins, writes and leaves. Every fourth one has a disk.
    void member(int number) throws IOException {
        String name = "guest-" + number;
        try (ScratchDirectory data = ScratchDirectory.of(name)) {
            Map<String, String> settings = new HashMap<>(
                    number % 4 == 0
                            ? Map.of(
                                    "transient", "true", "data-dir", data.path().toString())
                            : Map.of("ephemeral", "true"));
            settings.put("name", name);
            settings.put("listen", "127.0.0.1:0");
            settings.put("seeds", daemon(number).address().toString());
            settings.put("secret-file", directory.resolve("cluster.secret").toString());
            try (Rumor guest = Rumor.start(Config.of(settings))) {
                await("the keys at " + name).ignoreExceptions().untilAsserted(() -> guest.list("guests/"));
                guest.register(ServiceDefinition.of("web", 80)).join();
                KeyChange own = KeyChange.set("guests/" + name, VALUE).whileUp(true);
                guest.write(List.of(own), Wait.all(TestTimeout.LIMIT)).join();
            }
        }
    }

    @Override
    public void close() {
        clients.forEach(RumorClient::close);
    }
}
