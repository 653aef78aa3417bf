package dev.rumor.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.JavaOptions;
import dev.rumor.acceptance.Program;
import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.AdminFiles;
import dev.rumor.trial.fleet.Namespace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A network namespace with a secured daemon. The output of its programs and the data of the daemon are in its
/// directory.
final class Host {

    static final int PORT = 7400;

    final String name;
    final Namespace namespace;

    private final Path directory;
    private final AdminFiles admin;
    private final List<String> daemonCommand;
    private Program daemon;

    /// Starts the daemon.
    Host(Path directory, Namespace namespace, AdminFiles admin, String seeds) {
        this.name = directory.getFileName().toString();
        this.directory = directory;
        this.namespace = namespace;
        this.admin = admin;
        List<String> arguments = new ArrayList<>(List.of("daemon", "--name=" + name, "--seeds=" + seeds));
        arguments.addAll(List.of("--listen=0.0.0.0:" + PORT, "--advertise=" + address(), "--http=127.0.0.1:7500"));
        arguments.addAll(List.of("--data-dir=" + directory.resolve("data"), "--forget-after=20s"));
        admin.settings().forEach((option, value) -> arguments.add("--" + option + "=" + value));
        daemonCommand = JavaOptions.command(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"), arguments);
        daemon = run(daemonCommand);
    }

    private Address address() {
        return new Address(namespace.address(), PORT);
    }

    /// @param command the arguments of `env`
    Program run(List<String> command) {
        List<String> words = namespace.enter(
                Stream.concat(Stream.of("env"), command.stream()).toList());
        return Program.start(directory, words.getFirst(), words.stream().skip(1).toArray(String[]::new));
    }

    void startDaemon() {
        daemon = run(daemonCommand);
        awaitDaemon();
    }

    void awaitDaemon() {
        await("the daemon of " + name).until(() -> !daemon.outputLines().isEmpty() || !daemon.isAlive());
        assertThat(daemon.isAlive()).as("%s", daemon.errorLines()).isTrue();
    }

    void stopDaemon() {
        daemon.stop();
    }

    void killDaemon() {
        daemon.close();
    }

    RumorClient connect() {
        return RumorClient.connect(address(), new ConnectOptions(TestTimeout.LIMIT, Credentials.token(admin.token())));
    }
}
