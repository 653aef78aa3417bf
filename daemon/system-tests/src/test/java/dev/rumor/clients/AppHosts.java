package dev.rumor.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.TestCommands;
import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Member;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.AdminFiles;
import dev.rumor.trial.history.Network;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Daemons with a secret and HTTP, and the token of an application. The daemons reach each other through a [Network].
final class AppHosts implements AutoCloseable {

    /// @param text the standard output and the standard error
    record CommandResult(int code, String text) {}

    final Path directory;
    final Path appToken;

    private final List<String> options;
    private final AdminFiles admin;
    private final Network network = new Network();
    private final List<DaemonProcess> daemons = new ArrayList<>();
    private final List<Integer> proxies = new ArrayList<>();
    private final AtomicInteger embeddedNodes = new AtomicInteger();
    private Network.@Nullable Partition partition;

    AppHosts(Path directory, int count, String... options) throws IOException {
        this.directory = directory;
        this.options = List.of(options);
        admin = AdminFiles.create(directory);
        appToken = directory.resolve("app.token");
        int first = DaemonProcess.firstOfConsecutiveFreePorts(count);
        for (int k = 0; k < count; k++) {
            String name = "n" + (k + 1);
            int proxy = network.addProxy(name, first + k);
            List<String> all = new ArrayList<>(List.of(options));
            // A client that gets only RUMOR_NODE expects HTTP 100 ports higher.
            all.addAll(List.of("--http", "127.0.0.1:" + (first + k + 100), "--advertise", "127.0.0.1:" + proxy));
            admin.settings().forEach((option, value) -> all.add("--" + option + "=" + value));
            daemons.add(new DaemonProcess(directory, name, first + k, List.copyOf(proxies), all.toArray(String[]::new))
                    .withToken(admin.token()));
            proxies.add(proxy);
        }
    }

    void start() {
        daemons.forEach(DaemonProcess::start);
        repair();
        grant("app", appToken);
    }

    List<DaemonProcess> all() {
        return List.copyOf(daemons);
    }

    /// @param number 1 for `n1`
    DaemonProcess host(int number) {
        return daemons.get(number - 1);
    }

    /// Ends the partition, starts the stopped daemons, and returns when the records of each daemon reach all others.
    void repair() {
        if (partition != null) {
            network.heal(partition);
            partition = null;
        }
        daemons.stream().filter(each -> !each.isAlive()).forEach(DaemonProcess::start);
        daemons.forEach(DaemonProcess::awaitReady);
        for (DaemonProcess each : daemons) {
            try (RumorClient client = each.client()) {
                await("active members of " + each)
                        .until(() -> client.members().stream()
                                .filter(member -> member.state().equals("active"))
                                .map(Member::name)
                                .toList()
                                .containsAll(daemons.stream()
                                        .map(DaemonProcess::name)
                                        .toList()));
                assertThat(client.broadcast("probe", new byte[0], Wait.all(TestTimeout.LIMIT))
                                .missing())
                        .isEmpty();
            }
        }
    }

    /// Separates each daemon from all others. Their connections remain open, but carry no data.
    void cutAllLinks() {
        partition = network.partition((_, _) -> true, true);
    }

    /// Like [#cutAllLinks], but closes the connections, so that the daemons notice it at once.
    void closeAllLinks() {
        partition = network.partition((_, _) -> true, false);
    }

    /// Replaces the file with a new token, which all daemons know.
    void grant(String name, Path file) {
        grant(name, "read * write * get * set *", file);
    }

    void grant(String name, String rights, Path file) {
        var granted = call(host(1), client -> client.access().grant(name, rights, Optional.empty()));
        for (DaemonProcess each : daemons) {
            await().until(() ->
                    !call(each, client -> client.access().list(name)).isEmpty());
        }
        replace(file, granted.token());
    }

    /// Returns when `n1` refuses the token.
    void revoke(String name) {
        call(host(1), client -> client.access().revoke(name));
    }

    /// A reader gets the old content or the new one. Only the owner can read the file.
    static void replace(Path file, String text) {
        try {
            Path copy = Files.writeString(Files.createTempFile(file.getParent(), "new", ""), text);
            Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The variables of an application on this host, which uses HTTPS or TLS.
    Map<String, String> environment(DaemonProcess host) {
        return new HashMap<>(Map.of(
                "RUMOR_NODE", host.address(),
                "RUMOR_URL", "https://" + host.httpAddress(),
                "RUMOR_TLS_CA", host.dataDirectory().resolve("https.crt").toString(),
                "RUMOR_TOKEN_FILE", appToken.toString()));
    }

    /// The variables of a program whose own node joins through this host, and leaves at its end. The node has the
    /// options of the daemons.
    Map<String, String> embeddedEnvironment(DaemonProcess seed) {
        String name = "e" + embeddedNodes.incrementAndGet();
        int port = DaemonProcess.freePorts(1).getFirst();
        Map<String, String> settings = new HashMap<>(admin.settings());
        settings.putAll(Map.of(
                "name", name,
                "ephemeral", "true",
                "listen", "127.0.0.1:" + port,
                "advertise", "127.0.0.1:" + network.addProxy(name, port),
                "seeds", "127.0.0.1:" + proxies.get(daemons.indexOf(seed))));
        for (int k = 0; k < options.size(); k += 2) {
            settings.put(options.get(k).substring(2), options.get(k + 1));
        }
        return Map.of(JavaCaches.NODE_SETTINGS, new JsonMapper().writeValueAsString(settings));
    }

    /// Sends requests as the admin.
    static <T> T call(DaemonProcess host, Function<RumorClient, T> requests) {
        try (RumorClient client = host.client()) {
            return requests.apply(client);
        }
    }

    /// Runs a command as the admin, in this JVM.
    CommandResult rumor(DaemonProcess host, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--node=" + host.address(), "--token-file=" + admin.token(), "--timeout=1m"));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int code = TestCommands.execute(
                Stdio.of(InputStream.nullInputStream(), output, output), all.toArray(String[]::new));
        return new CommandResult(code, output.toString(UTF_8));
    }

    void succeed(DaemonProcess host, String... arguments) {
        CommandResult result = rumor(host, arguments);
        assertThat(result.code()).as(result.text()).isZero();
    }

    @Override
    public void close() {
        daemons.forEach(DaemonProcess::close);
        network.close();
    }
}
