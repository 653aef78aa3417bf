package dev.rumor.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorClient;
import dev.rumor.clients.AppHosts.CommandResult;
import dev.rumor.clients.Shop.Page;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Three hosts run the example shop under gunicorn, and one under the cluster module of Node.js.
@Tag("workers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // JUnit calls start first
class ShopIT {

    private static final String FLAG = "flags/checkout";
    private static final String ALL_HOSTS = "handled on 4 of 4 hosts";
    private static final Duration PAUSE = Duration.ofMillis(40);

    /// The number of requests to each shop after a successful wait. Each worker is likely to get one.
    private static final int CHECKS = 3 * Shop.WORKERS;

    private static final int MIN_SUCCESSES = 10;

    private final List<Shop> shops = new ArrayList<>();
    private final List<CompletableFuture<Void>> loops = new CopyOnWriteArrayList<>();
    private volatile boolean isRunning;
    private AppHosts hosts;
    private Path pages;

    /// The prices are a number that grows. This is the number of the last successful purge.
    private volatile int purged;

    /// A new object for each successful `set`, and empty from the start of the next one.
    private volatile Optional<String> confirmedFlag = Optional.empty();

    /// A worker that starts without its daemon has the default of the flag until it has connected.
    private final Set<Shop> withoutDaemon = ConcurrentHashMap.newKeySet();

    private final Set<Long> startedWithoutDaemon = ConcurrentHashMap.newKeySet();

    private int prices;
    private int attemptedSets;
    private final AtomicInteger purges = new AtomicInteger();
    private final AtomicInteger sets = new AtomicInteger();

    /// The successful purges before which a shop has answered from its cache.
    private final Map<Shop, Integer> neededPurges = new ConcurrentHashMap<>();

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        List.of("gunicorn", "node").forEach(ExternalTool::required);
        // A false absence on a busy machine would fail a deployment.
        hosts = new AppHosts(directory, 4, "--failure-timeout", "30s");
        hosts.start();
        pages = Files.createDirectory(directory.resolve("pages"));
        AppHosts.replace(pages.resolve("prices"), "0");
        assertThat(hosts.rumor(hosts.host(1), "set", FLAG, "on", "--wait=all", "--within=5m")
                        .code())
                .isZero();
        shops.add(Shop.gunicorn(hosts, hosts.host(1), pages));
        shops.add(Shop.gunicorn(hosts, hosts.host(2), pages, "--preload"));
        shops.add(Shop.gunicorn(hosts, hosts.host(3), pages));
        shops.add(Shop.nodeCluster(hosts, hosts.host(4), pages));
        shops.forEach(Shop::awaitStart);
    }

    @BeforeEach
    void allowLoops() {
        hosts.repair();
        confirmedFlag = Optional.empty();
        isRunning = true;
    }

    @AfterEach
    void endLoops() {
        isRunning = false;
        CompletableFuture<Void> all = CompletableFuture.allOf(loops.toArray(CompletableFuture[]::new));
        loops.clear();
        all.join();
        shops.forEach(Shop::assertRunning);
    }

    @AfterAll
    void stop() {
        shops.forEach(Shop::close);
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    void noRequestGetsAnOldValueAfterASuccessfulWait() {
        shops.forEach(shop -> repeat(() -> checkedRequest(shop)));
        repeat(this::purge);
        repeat(this::switchFlag);
        awaitSuccesses();
        for (Shop shop : shops) {
            shop.replaceWorker(true);
            awaitSuccesses();
            restartDaemon(shop, shops.indexOf(shop) % 2 == 0 ? "TERM" : "KILL");
            awaitSuccesses();
        }
        eventually(
                "enough successful waits, and purges that each cache has needed",
                () -> purges.get() >= MIN_SUCCESSES
                        && sets.get() >= MIN_SUCCESSES
                        && shops.stream().allMatch(shop -> neededPurges.getOrDefault(shop, 0) >= MIN_SUCCESSES / 2));
        // One worker of each shop was killed, and gunicorn has recycled the others.
        eventually(
                "recycled workers",
                () -> shops.subList(0, 3).stream().allMatch(shop -> shop.workers.size() > 2 * Shop.WORKERS));
    }

    private void restartDaemon(Shop shop, String signal) {
        Set<Long> connected = Set.copyOf(shop.workers);
        withoutDaemon.add(shop);
        shop.host.signal(signal);
        shop.host.exitCode();
        hosts.repair();
        shop.children()
                .map(ProcessHandle::pid)
                .filter(pid -> !connected.contains(pid))
                .forEach(startedWithoutDaemon::add);
        withoutDaemon.remove(shop);
    }

    private Optional<Page> checkedRequest(Shop shop) {
        boolean hadDaemon = !withoutDaemon.contains(shop);
        int oldest = purged;
        Optional<String> flag = confirmedFlag;
        Optional<Page> answer = shop.request();
        answer.ifPresent(page -> {
            assertThat(Integer.parseInt(page.text()))
                    .as(() -> "the prices of " + page + " of " + shop.log())
                    .isGreaterThanOrEqualTo(oldest);
            boolean isCounted =
                    hadDaemon && !withoutDaemon.contains(shop) && !startedWithoutDaemon.contains(page.pid());
            if (isCounted && flag.isPresent() && isStillConfirmed(flag)) {
                assertThat(page.checkout())
                        .as(() -> "the flag of " + page + " of " + shop.log())
                        .isEqualTo(flag.get());
            }
        });
        return answer;
    }

    /// An equal value can belong to a later `set`, with the other value in between.
    private boolean isStillConfirmed(Optional<String> flag) {
        return confirmedFlag == flag;
    }

    private void purge() {
        int next = ++prices;
        AppHosts.replace(pages.resolve("prices"), String.valueOf(next));
        List<Shop> cached = shops.stream()
                .filter(shop -> checkedRequest(shop)
                        .filter(page -> Integer.parseInt(page.text()) < next)
                        .isPresent())
                .toList();
        CommandResult result = hosts.rumor(
                hosts.host(next % shops.size() + 1),
                "broadcast --topic=cache.pages /prices --wait=handled --within=15s".split(" "));
        if (result.code() == 0) {
            purged = next;
            checkAllShops();
            if (result.text().contains(ALL_HOSTS)) {
                cached.forEach(shop -> neededPurges.merge(shop, 1, Integer::sum));
                purges.incrementAndGet();
            }
        }
    }

    /// One daemon gets all writes, because the order of writes at different daemons can depend on their clocks.
    private void switchFlag() {
        String value = ++attemptedSets % 2 == 0 ? "on" : "off";
        confirmedFlag = Optional.empty();
        CommandResult result = hosts.rumor(hosts.host(1), "set", FLAG, value, "--wait=handled", "--within=15s");
        if (result.code() == 0) {
            confirmedFlag = Optional.of(value);
            checkAllShops();
            if (result.text().contains(ALL_HOSTS)) {
                sets.incrementAndGet();
            }
        }
    }

    private void checkAllShops() {
        for (int k = 0; k < CHECKS; k++) {
            shops.forEach(this::checkedRequest);
        }
    }

    private void awaitSuccesses() {
        int earlierPurges = purges.get();
        int earlierSets = sets.get();
        eventually("a successful purge and set", () -> purges.get() > earlierPurges && sets.get() > earlierSets);
    }

    @Test
    void aRefusedFlagStopsADeploymentAtTheFirstHost() {
        setFlag("on");
        shops.forEach(shop -> repeat(() ->
                shop.request().ifPresent(page -> assertThat(page.checkout()).isIn("on", "off"))));
        Map<String, Set<String>> seen = new ConcurrentHashMap<>();
        List<Runnable> closers = new ArrayList<>();
        try {
            for (DaemonProcess host : hosts.all()) {
                Set<String> values = ConcurrentHashMap.newKeySet();
                seen.put(host.name(), values);
                closers.add(follow(host, values::add));
            }
            eventually("the watches", () -> seen.values().stream().allMatch(each -> each.contains("on")));

            CommandResult result = deploy("maybe", Duration.ofHours(1));
            assertThat(result.code()).as(result.text()).isOne();
            Matcher failure =
                    Pattern.compile("failed: (n\\d): .*checkout'? must be").matcher(result.text());
            assertThat(failure.find()).as(result.text()).isTrue();

            // Each watch gets this value after all earlier ones.
            setFlag("off");
            eventually("the next value", () -> seen.values().stream().allMatch(each -> each.contains("off")));
            seen.remove(failure.group(1));
            assertThat(seen.values())
                    .hasSize(3)
                    .allSatisfy(each -> assertThat(each).containsOnly("on", "off"));
        } finally {
            closers.forEach(Runnable::run);
        }
    }

    /// Passes on each value that the daemon shows, until the returned action runs.
    private static Runnable follow(DaemonProcess host, Consumer<String> values) {
        RumorClient client = host.client();
        KeyWatch watch = client.watch(FLAG, null);
        Thread.startVirtualThread(() -> watch.forEachRemaining(event -> {
            if (event instanceof KeyEvent.Changed changed) {
                values.accept(changed.value().text().orElse(""));
            }
        }));
        return () -> {
            watch.close();
            client.close();
        };
    }

    @Test
    void aGoodFlagIsDeployedWhileWorkersAreReplaced() {
        shops.forEach(shop -> repeat(shop::request));
        // On a slow machine, the first soak time can be over before the workers have been replaced.
        Duration soak = Duration.ofSeconds(4);
        while (!replacesWorkersDuring(soak)) {
            soak = soak.multipliedBy(2);
        }
    }

    private boolean replacesWorkersDuring(Duration soak) {
        setFlag("on");
        CompletableFuture<CommandResult> deployment =
                CompletableFuture.supplyAsync(() -> deploy("off", soak), Thread::startVirtualThread);
        List<Shop> first = await().until(() -> serving("off"), found -> !found.isEmpty() || deployment.isDone());
        first.forEach(shop -> shop.replaceWorker(false));
        first.forEach(shop -> shop.replaceWorker(true));
        boolean wasInTime = serving("off").size() == 1;

        eventually("the last stage", () -> serving("off").size() == shops.size() || deployment.isDone());
        shops.stream().filter(shop -> !first.contains(shop)).forEach(shop -> shop.replaceWorker(false));
        CommandResult result = deployment.join();
        assertThat(result.code()).as(result.text()).isZero();
        assertThat(result.text()).contains("completed", "handled on");
        confirmedFlag = Optional.of("off");
        checkAllShops();
        return wasInTime;
    }

    private List<Shop> serving(String flag) {
        return shops.stream()
                .filter(shop -> await().until(shop::request, Optional::isPresent)
                        .orElseThrow()
                        .checkout()
                        .equals(flag))
                .toList();
    }

    private void setFlag(String value) {
        await().untilAsserted(() -> assertThat(hosts.rumor(hosts.host(1), "set", FLAG, value, "--wait=handled"))
                .matches(result -> result.code() == 0 && result.text().contains(ALL_HOSTS)));
    }

    private CommandResult deploy(String flag, Duration soak) {
        Path files = hosts.directory.resolve("flags");
        files.toFile().mkdir();
        AppHosts.replace(files.resolve("checkout"), flag);
        return hosts.rumor(
                hosts.host(1),
                "deploy",
                files.toString(),
                "--prefix=flags/",
                "--show-values",
                "--soak=" + soak.toSeconds() + "s",
                "--wait=handled");
    }

    /// Repeats the step until the test ends.
    private void repeat(Runnable step) {
        Runnable loop = () -> await().forever()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(PAUSE)
                .until(() -> {
                    step.run();
                    return !isRunning;
                });
        loops.add(CompletableFuture.runAsync(loop, Thread.ofPlatform().daemon()::start));
    }

    /// Fails at once if a loop or a shop has failed.
    private void eventually(String description, Callable<Boolean> condition) {
        await(description).until(() -> {
            loops.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
            shops.forEach(Shop::assertRunning);
            return condition.call();
        });
    }
}
