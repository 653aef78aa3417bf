package dev.rumor.trial.handling;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.RumorClient;
import dev.rumor.deploy.Checkout;
import dev.rumor.trial.history.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/// Daemons that reach each other only through a [Network]. Clients connect to them directly.
final class Hosts implements AutoCloseable {

    /// This host has a large log, so it can ask for the results of records that the others have deleted.
    static final String ARCHIVE = "n1";

    static final int LOG_KIB = 256;

    private static final Optional<Path> LAUNCHER =
            Optional.ofNullable(System.getProperty("consumers.launcher")).map(Checkout.ROOT::resolve);

    enum Kind {
        PERMANENT("", Duration.ofHours(72)),
        TRANSIENT(" --transient", Duration.ofMinutes(3)),
        EPHEMERAL(" --ephemeral", Duration.ofMinutes(1));

        /// How long the programs of such a host count while it is away.
        final Duration returnTime;

        private final String option;

        Kind(String option, Duration returnTime) {
            this.option = option;
            this.returnTime = returnTime;
        }
    }

    enum Damage {
        FLIP_BIT,
        TRUNCATE,
        DELETE
    }

    private final Path directory;
    private final Network network = new Network();
    private final Map<String, DaemonProcess> daemons = new ConcurrentSkipListMap<>();
    private final Map<String, Kind> kinds = new ConcurrentHashMap<>();

    /// Only those of the hosts that have not gone for good.
    private final Map<String, Integer> proxies = new LinkedHashMap<>();

    private final List<Network.Partition> partitions = new ArrayList<>();
    private final List<String> killed = new ArrayList<>();
    private volatile boolean runRelease06;

    Hosts(Path directory) {
        this.directory = directory;
    }

    String add() {
        return add(Kind.PERMANENT);
    }

    /// Starts a daemon with the earlier ones as its seeds, and returns its name.
    String add(Kind kind) {
        String name = "n" + (daemons.size() + 1);
        int port = DaemonProcess.freePorts(1).getFirst();
        int proxy = network.addProxy(name, port);
        int kib = name.equals(ARCHIVE) ? 256 * LOG_KIB : LOG_KIB;
        String options = "--max-payload 4KiB --retain-bytes %dKiB --retain-hard %dKiB --advertise 127.0.0.1:%d%s"
                .formatted(kib / 2, kib, proxy, kind.option);
        var daemon = new DaemonProcess(directory, name, port, List.copyOf(proxies.values()), options.split(" "));
        LAUNCHER.ifPresent(daemon::withLauncher);
        daemons.put(name, daemon);
        kinds.put(name, kind);
        proxies.put(name, proxy);
        daemon.start().awaitReady();
        if (name.equals(ARCHIVE)) {
            runRelease06 = call(name, RumorClient::members).getFirst().version().startsWith("0.6.");
        }
        return name;
    }

    List<String> all() {
        return List.copyOf(proxies.keySet());
    }

    Kind kind(String host) {
        return kinds.get(host);
    }

    String address(String host) {
        return daemons.get(host).address();
    }

    /// Release 0.6 has no temporary consumers or jobs, and cannot continue a wait.
    boolean runRelease06() {
        return runRelease06;
    }

    List<String> running() {
        return all().stream().filter(each -> !killed.contains(each)).toList();
    }

    /// Any thread can call this method.
    <T> T call(String host, Function<RumorClient, T> requests) {
        try (RumorClient client = daemons.get(host).client()) {
            return requests.apply(client);
        }
    }

    void kill(String host) {
        checkRunning(host);
        daemons.get(host).kill();
        killed.add(host);
    }

    /// Sends SIGTERM, and does not wait. After [#awaitExit], the daemon counts as killed.
    void terminate(String host) {
        checkRunning(host);
        daemons.get(host).signal("TERM");
    }

    void awaitExit(String host) {
        daemons.get(host).exitCode();
        killed.add(host);
    }

    /// The killed daemon never starts again.
    void discard(String host) {
        killed.remove(host);
        proxies.remove(host);
    }

    private void checkRunning(String host) {
        if (!daemons.get(host).isAlive()) {
            throw new AssertionError(host + " has exited: " + daemons.get(host).log());
        }
    }

    void startKilled() {
        killed.forEach(each -> daemons.get(each).start());
        killed.forEach(each -> daemons.get(each).awaitReady());
        killed.clear();
        all().forEach(this::checkRunning);
    }

    void cut(BiPredicate<String, String> separates, boolean isSilent) {
        partitions.add(network.partition(separates, isSilent));
    }

    void healLinks() {
        partitions.forEach(network::heal);
        partitions.clear();
    }

    /// Damages each file of a killed daemon that contains the name of the consumer.
    ///
    /// @param place from 0 to 1
    void damage(String host, String consumer, Damage damage, double place) {
        try (Stream<Path> files = Files.list(daemons.get(host).dataDirectory().resolve("consumers"))) {
            for (Path file : files.toList()) {
                byte[] content = Files.readAllBytes(file);
                int offset = (int) (place * content.length);
                if (new String(content, ISO_8859_1).contains(consumer)) {
                    content[offset] ^= 1;
                    switch (damage) {
                        case FLIP_BIT -> Files.write(file, content);
                        case TRUNCATE -> Files.write(file, Arrays.copyOf(content, offset));
                        case DELETE -> Files.delete(file);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        daemons.values().forEach(DaemonProcess::close);
        network.close();
    }
}
