package dev.rumor.services;

import static dev.rumor.client.CheckStatus.CRITICAL;
import static dev.rumor.client.CheckStatus.PASSING;
import static dev.rumor.client.CheckStatus.WARNING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.rumor.api.Catalog;
import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.Services;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.security.Rights;
import dev.rumor.metrics.NodeMetrics;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.ListenerSubscription;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The tests share two nodes, and each uses its own names.
public class ServiceClusterTest {

    private static final CheckDefinition TTL = CheckDefinition.ttl(Duration.ofHours(1));
    private static final TestNodes NODES = new TestNodes();
    private static final SimpleMeterRegistry METERS = new SimpleMeterRegistry();
    private static Rumor owner;
    private static Rumor other;

    private record Client(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    @BeforeAll
    static void start() throws IOException {
        NodeMetrics metrics = new NodeMetrics();
        metrics.bindTo(METERS);
        owner = NODES.start("owner", Map.of("tag", "zone=a,canary", "max-payload", "16B"), metrics);
        other = NODES.start("other", owner);
        await().ignoreExceptions()
                .until(() -> !other.catalogMembers().getLast().tags().isEmpty());
    }

    @AfterAll
    static void stop() {
        NODES.close();
    }

    static Services services(Rumor node, String rights) {
        Client client = new Client(new Rights("test", Rights.parseRules(List.of(rights.split(" ")))), true, "test");
        return AssembledNode.of(node).api().open(client, Duration.ofMinutes(1)).services();
    }

    public static void awaitStatuses(Rumor node, String service, CheckStatus... expected) {
        await().pollInterval(Duration.ofMillis(10))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(node.instances(service))
                        .map(ServiceInstance::status)
                        .containsExactly(expected));
    }

    static void assertFails(CompletableFuture<?> request, ErrorCode code, String message) {
        assertThatThrownBy(request::join)
                .hasMessageContaining(message)
                .satisfies(
                        failure -> assertThat(NodeException.of(failure).code()).isEqualTo(code));
    }

    @Test
    void anotherMemberSeesTheDefinitionAndEachChange() {
        ServiceDefinition web = ServiceDefinition.of("Web", 80)
                .withId("ü/".repeat(128))
                .withAddress("[::1]")
                .withTags(List.of("v1"))
                .withMeta(Map.of("env", "test"))
                .withWeight(7)
                .withWarningWeight(0)
                .withTagOverride(true);
        AtomicReference<List<ServiceInstance>> seen = new AtomicReference<>(List.of());
        ListenerSubscription watch = other.watchService("WEB", seen::set);
        owner.register(web).join();
        await().until(() -> !seen.get().isEmpty());
        assertThat(seen.get()).isEqualTo(owner.instances("web"));
        assertThat(seen.get().getFirst().definition()).isEqualTo(web);
        assertThat(seen.get().getFirst().member().tags()).isEqualTo(Map.of("zone", "a", "canary", ""));
        assertThat(other.list("")).isEmpty();

        for (String id : List.of(web.id(), "")) {
            owner.maintenance(id, true, "upgrade").join();
            owner.register(web).join();
            awaitStatuses(other, "web", CRITICAL);
            owner.maintenance(id, false, "").join();
            awaitStatuses(other, "web", PASSING);
        }
        assertThat(other.deregister(web.id()).join()).isFalse();
        assertThat(owner.deregister(web.id()).join()).isTrue();
        await().until(() -> seen.get().isEmpty());
        watch.close();
    }

    @Test
    void onlyAChangeOfTheStatusIsWritten() {
        Services services = services(owner, "admin");
        ServiceDefinition steady = ServiceDefinition.of("steady", 1).withCheck(TTL);
        services.register(steady).join();
        services.updateCheck("service:steady", WARNING, "first").join();
        Catalog before = services.catalog().join();
        CompletableFuture<Catalog> change = services.awaitChange(before, "steady");

        services.updateCheck("service:steady", WARNING, "second").join();
        services.register(steady).join();
        services.register(ServiceDefinition.of("unrelated", 1)).join();

        assertThat(change).isNotDone();
        assertThat(services.awaitChange(before).join().service("steady"))
                .containsSame(before.service("steady").get());
        assertThat(services.local().join().checks()).map(CheckState::output).contains("second");
        assertThat(METERS.get("rumor.checks").tag("status", "warning").gauge().value())
                .isEqualTo(1);
        services.updateCheck("service:steady", PASSING, "").join();
        assertThat(change.join().instances("steady").getFirst().status()).isEqualTo(PASSING);
    }

    @Test
    void checksFollowAWebServer() throws IOException {
        AtomicInteger code = new AtomicInteger(204);
        Set<String> requests = ConcurrentHashMap.newKeySet();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().get("X-Key")
                    + exchange.getRequestHeaders().get("Authorization")
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(code.get(), -1);
            exchange.close();
        });
        server.start();
        String address = "127.0.0.1:" + server.getAddress().getPort();
        CheckDefinition http = CheckDefinition.http("http://a:b@" + address + "/up?x=%20")
                .withMethod("POST")
                .withHeaders(Map.of("X-Key", List.of("1:2", "3")))
                .withBody("é");
        try {
            for (CheckDefinition check : List.of(http, CheckDefinition.tcp(address))) {
                ServiceDefinition site =
                        ServiceDefinition.of("site", 1).withId(check.kind().label());
                owner.register(site.withCheck(check.withInterval(ServiceLimits.MIN_INTERVAL)))
                        .join();
            }
            awaitStatuses(other, "site", PASSING, PASSING);
            code.set(302);
            awaitStatuses(other, "site", CRITICAL, PASSING);
            code.set(429);
            awaitStatuses(other, "site", WARNING, PASSING);
        } finally {
            server.stop(0);
        }
        awaitStatuses(other, "site", CRITICAL, CRITICAL);
        List.of("http", "tcp").forEach(id -> owner.deregister(id).join());
        assertThat(requests).containsExactly("POST /up?x=%20 [1:2, 3][Basic YTpi]é");
    }

    @Test
    void rightsLimitChangesAndTheCatalogue() {
        Services client = services(owner, "register shop-* discover SHOP-a discover bank");
        owner.register(ServiceDefinition.of("bank", 1).withCheck(TTL)).join();
        client.register(ServiceDefinition.of("shop-a", 1)).join();
        client.register(ServiceDefinition.of("Shop-b", 1)).join();

        Stream.of(
                        client.register(ServiceDefinition.of("shop", 1)),
                        client.register(ServiceDefinition.of("shop-a", 1).withId("bank")),
                        client.deregister("bank"),
                        client.addCheck(TTL.withId("disk")),
                        client.addCheck(TTL.withId("more").withServiceId("bank")),
                        client.removeCheck("service:bank"),
                        client.updateCheck("service:bank", PASSING, ""),
                        client.maintenance("bank", true, ""),
                        client.maintenance("", true, ""),
                        client.replaceFromFiles(List.of(), List.of()),
                        client.discover("shop-b"))
                .forEach(request -> assertFails(request, ErrorCode.DENIED, "lacks the right"));
        assertThat(client.discover("").join().services())
                .map(Catalog.Service::name)
                .containsExactly("bank", "shop-a");
        assertThat(client.local().join().services())
                .hasSize(3)
                .allMatch(each -> each.checks().isEmpty());
    }

    @Test
    void aRefusedRequestChangesNothing() {
        Services services = services(owner, "admin");
        ServiceDefinition bad = ServiceDefinition.of("bad", 1);
        CheckDefinition taken = TTL.withId("taken");
        services.register(ServiceDefinition.of("good", 1).withCheck(taken)).join();

        assertFails(services.register(bad.withCheck(taken)), ErrorCode.INVALID, "already in use");
        assertFails(services.register(bad.withCheck(TTL.withId("serfHealth"))), ErrorCode.INVALID, "reserved");
        CheckDefinition ownPort = CheckDefinition.tcp(TestNodes.address(owner));
        assertFails(services.register(bad.withCheck(ownPort)), ErrorCode.DENIED, "the daemon itself");
        assertFails(services.replaceFromFiles(List.of(bad, bad), List.of()), ErrorCode.INVALID, "occurs twice");
        assertFails(services.updateCheck("none", PASSING, ""), ErrorCode.NOT_KNOWN, "no check 'none'");
        assertFails(services.maintenance("good", true, "x".repeat(513)), ErrorCode.INVALID, "the limit is 512");
        assertThat(owner.instances("bad")).isEmpty();
    }

    @Test
    void manyRequestsAndWaitersAreServedTogether() {
        Services services = services(other, "admin");
        Catalog before = services.catalog().join();
        List<CompletableFuture<Catalog>> waiters = Stream.generate(() -> services.awaitChange(before, "many"))
                .limit(10_000)
                .toList();
        IntStream.range(0, 600)
                .mapToObj(k -> owner.register(ServiceDefinition.of("many", k).withId("many" + k)))
                .toList()
                .forEach(CompletableFuture::join);

        await().until(() -> other.instances("many").size() == 600);
        assertThat(waiters).allMatch(each -> each.join().service("many").isPresent());
    }
}
