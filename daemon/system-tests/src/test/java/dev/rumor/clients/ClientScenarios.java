package dev.rumor.clients;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Runs a scenario for all languages at the same time, in three daemons that the scenarios of a class share.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // JUnit calls startDaemons first
abstract class ClientScenarios {

    AppHosts hosts;
    DaemonProcess n1;
    DaemonProcess n2;
    DaemonProcess n3;

    private final List<Driver> drivers = new CopyOnWriteArrayList<>();

    /// The programs with the usual environment, by their host. Most scenarios take them over from the previous one,
    /// because the start of a JVM costs more than a scenario.
    private final Map<Driver, DaemonProcess> shared = new ConcurrentHashMap<>();

    private final AtomicInteger tokens = new AtomicInteger();

    private Clients clients;
    private int scenario;
    private Phaser languages;
    private volatile Runnable commonStep;

    abstract String[] daemonOptions();

    /// @param directory for files that the clients need
    Clients clients(Path directory) {
        return Clients.CURRENT;
    }

    /// The clients of the last release have no leases and no deadlines, and ignore a failed callback.
    boolean hasLeases() {
        return clients.equals(Clients.CURRENT);
    }

    @BeforeAll
    void startDaemons(@TempDir Path directory) throws IOException {
        clients = clients(directory);
        Language.selected().forEach(clients::command); // skips the class if a program is missing
        hosts = new AppHosts(directory, 3, daemonOptions());
        n1 = hosts.host(1);
        n2 = hosts.host(2);
        n3 = hosts.host(3);
        hosts.start();
    }

    @AfterEach
    void endScenario() {
        hosts.repair();
        for (Driver each : drivers) {
            if (!shared.containsKey(each) || !each.endScenario()) {
                shared.remove(each);
                each.close();
            }
        }
        drivers.clear();
        scenario++;
    }

    @AfterAll
    void stopDaemons() {
        drivers.forEach(Driver::close);
        shared.keySet().forEach(Driver::close);
        if (hosts != null) {
            hosts.close();
        }
    }

    /// All drivers of a language in one scenario have the same name, and so the same topics and keys.
    Driver start(Language language, DaemonProcess host) {
        Driver driver = shared.keySet().stream()
                .filter(each -> each.language == language && shared.get(each) == host && !drivers.contains(each))
                .findFirst()
                .orElseGet(() -> create(language, host));
        shared.put(driver, host);
        return use(driver);
    }

    /// A process that has run no other scenario, and ends with this one.
    Driver startNew(Language language, DaemonProcess host) {
        return use(create(language, host));
    }

    private Driver create(Language language, DaemonProcess host) {
        Map<String, String> environment =
                language == Language.EMBEDDED ? hosts.embeddedEnvironment(host) : hosts.environment(host);
        return new Driver(clients, language, TestTimeout.LIMIT, environment, hosts.directory);
    }

    /// A process whose token has only these rights.
    Driver startWithRights(Language language, DaemonProcess host, String rights) {
        String name = "client-" + tokens.incrementAndGet();
        Path token = hosts.directory.resolve(name + ".token");
        hosts.grant(name, rights, token);
        Map<String, String> environment = hosts.environment(host);
        environment.put("RUMOR_TOKEN_FILE", token.toString());
        return start(language, environment, TestTimeout.LIMIT);
    }

    Driver start(Language language, Map<String, String> environment, Duration timeout) {
        return use(new Driver(clients, language, timeout, environment, hosts.directory));
    }

    private Driver use(Driver driver) {
        driver.beginScenario(scenario);
        drivers.add(driver);
        return driver;
    }

    void inEachLanguage(Consumer<Language> steps) {
        in(Language.selected(), steps);
    }

    void inEachLanguageAndEmbedded(Consumer<Language> steps) {
        in(Language.selectedWithEmbedded(), steps);
    }

    /// Begins again once if the machine was too slow, because the steps cannot know what such a request has done.
    private void in(List<Language> selected, Consumer<Language> steps) {
        List<Throwable> failures = runAll(selected, steps);
        if (!failures.isEmpty() && failures.stream().allMatch(each -> each.getCause() instanceof Driver.LateReport)) {
            endScenario();
            failures = runAll(selected, steps);
        }
        if (!failures.isEmpty()) {
            AssertionError all = new AssertionError(failures.getFirst().getMessage(), failures.getFirst());
            failures.stream().skip(1).forEach(all::addSuppressed);
            throw all;
        }
    }

    /// A failure of one language does not stop the others.
    private List<Throwable> runAll(List<Language> selected, Consumer<Language> steps) {
        languages = new Phaser(selected.size());
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        CompletableFuture<?>[] runs = selected.stream()
                .map(each -> CompletableFuture.runAsync(
                        () -> run(each, steps, failures), Thread.ofPlatform().daemon()::start))
                .toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(runs).get();
        } catch (InterruptedException | ExecutionException e) {
            failures.add(e);
        }
        if (!failures.isEmpty()) {
            shared.keySet().removeAll(drivers); // they can hang
        }
        return failures;
    }

    private void run(Language language, Consumer<Language> steps, List<Throwable> failures) {
        try {
            steps.accept(language);
        } catch (RuntimeException | AssertionError e) {
            List<String> logs = drivers.stream()
                    .filter(each -> each.language == language)
                    .map(Driver::log)
                    .toList();
            failures.add(new AssertionError(language + ": " + e + "\n" + String.join("\n", logs), e));
        } finally {
            languages.arriveAndDeregister();
        }
    }

    /// Waits until all languages have come to this step, which then runs once.
    void together(Runnable step) {
        commonStep = step;
        languages.arriveAndAwaitAdvance();
        try {
            synchronized (this) {
                Runnable pending = commonStep;
                commonStep = () -> {};
                pending.run();
            }
        } finally {
            languages.arriveAndAwaitAdvance();
        }
    }

    /// The consumers and watches of the driver's name on a host.
    static List<ConsumerStatus> consumers(DaemonProcess host, Driver driver) {
        return AppHosts.call(host, client -> client.consumers("")).stream()
                .filter(each -> each.name().contains(driver.name))
                .toList();
    }
}
