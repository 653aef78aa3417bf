package dev.rumor.trial.history;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Address;
import dev.rumor.trial.ScratchDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Daemons with small logs that reach each other only through a [Network]. Clients connect to them directly.
final class Cluster implements AutoCloseable {

    private final Network network = new Network();
    private final Map<String, DaemonProcess> daemons = new LinkedHashMap<>();
    private final Map<String, Anomaly> exits = new LinkedHashMap<>();
    private final History history;

    /// Does not start the daemons.
    Cluster(Path directory, int size, int logKib, History history) {
        this.history = history;
        List<Integer> ports = DaemonProcess.freePorts(size);
        List<Integer> proxies = new ArrayList<>();
        for (int k = 0; k < size; k++) {
            proxies.add(network.addProxy(name(k), ports.get(k)));
        }
        for (int k = 0; k < size; k++) {
            List<Integer> seeds = new ArrayList<>(proxies);
            List<String> options = new ArrayList<>(List.of("--max-payload", "4KiB"));
            options.addAll(List.of("--retain-bytes", logKib / 2 + "KiB", "--retain-hard", logKib + "KiB"));
            options.addAll(List.of("--advertise", "127.0.0.1:" + seeds.remove(k)));
            daemons.put(
                    name(k),
                    new DaemonProcess(directory, name(k), ports.get(k), seeds, options.toArray(String[]::new)));
        }
    }

    private static String name(int index) {
        return "n" + (index + 1);
    }

    List<String> names() {
        return List.copyOf(daemons.keySet());
    }

    Address address(String daemon) {
        return Address.parse(daemons.get(daemon).address());
    }

    Network network() {
        return network;
    }

    void start(String daemon) {
        Path log = daemons.get(daemon).start().logFile();
        history.step("start " + daemon + " at " + address(daemon) + " with the log " + log.getFileName());
    }

    void kill(String daemon) {
        if (isRunning(daemon)) {
            daemons.get(daemon).kill();
            history.add(new Operation.Killed(history.now(), daemon));
        }
    }

    /// @param signal without SIG
    void signal(String daemon, String signal) {
        if (isRunning(daemon)) {
            daemons.get(daemon).signal(signal);
            history.step("kill -" + signal + " " + daemon);
        }
    }

    /// Deletes the directory of a killed daemon.
    void wipe(String daemon) {
        Path directory = daemons.get(daemon).dataDirectory();
        try {
            if (Files.exists(directory)) {
                new ScratchDirectory(directory).close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        history.add(new Operation.Wiped(history.now(), daemon));
    }

    /// Call this only for a daemon that should be running. If it is not, its exit becomes an anomaly.
    boolean isRunning(String daemon) {
        DaemonProcess process = daemons.get(daemon);
        if (process.isAlive()) {
            return true;
        }
        List<String> log = process.log();
        String text = "%s exited with code %d; %s ends with %s"
                .formatted(
                        daemon,
                        process.exitCode(),
                        process.logFile().getFileName(),
                        log.subList(Math.max(0, log.size() - 5), log.size()));
        exits.putIfAbsent(daemon, new Anomaly(Anomaly.Kind.DAEMON_EXITED, "", text));
        return false;
    }

    /// The daemons that have ever exited by themselves. Call this only while no daemon is killed.
    List<Anomaly> exits() {
        daemons.keySet().forEach(this::isRunning);
        return List.copyOf(exits.values());
    }

    @Override
    public void close() {
        daemons.values().forEach(DaemonProcess::close);
        network.close();
    }
}
