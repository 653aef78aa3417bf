package dev.rumor.trial.fleet;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A network namespace with one process, which runs one or more members.
abstract class Host {

    /// All hosts share a few cores, which the optimizing compiler would occupy for minutes.
    static final List<String> SMALL_JVM = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    /// All members of a rack share one thread for TLS, which drops the handshakes that have waited too long.
    private static final int CONNECT_ATTEMPTS = 10;

    final String name;
    final Namespace namespace;
    final Installation installation;
    private Process process;

    /// Precedes the command of each start.
    private List<String> affinity = List.of();

    private volatile long lastStart;

    Host(String name, Namespace namespace, Installation installation) {
        this.name = name;
        this.namespace = namespace;
        this.installation = installation;
    }

    static Set<String> membersOf(Collection<? extends Host> hosts) {
        return hosts.stream().flatMap(each -> each.members().stream()).collect(Collectors.toSet());
    }

    abstract List<String> members();

    /// Starts the members with the data that they have, and begins to record their answers.
    abstract void start() throws IOException, InterruptedException;

    /// Starts a new member with its instance, and does not wait until the others list it.
    abstract void join(List<String> seeds) throws IOException, InterruptedException;

    /// Removes the member from the cluster with `rumor leave`.
    abstract void leave(String member) throws IOException, InterruptedException;

    abstract int port(String member);

    /// Marks the next end of the process as intended, so that missing answers are no failure.
    abstract void expectStop();

    String address() {
        return namespace.address();
    }

    RumorClient connect(String member) {
        Credentials credentials = installation.variant() == Variant.SECURED
                ? Credentials.token(installation.data(member).resolve("local.token"))
                : null;
        return connect(member, credentials);
    }

    /// Does not repeat an attempt that the member has refused.
    RumorClient connect(String member, Credentials credentials) {
        Address node = new Address(address(), port(member));
        for (int attempt = 1; ; attempt++) {
            try {
                return RumorClient.connect(node, new ConnectOptions(Timing.LIMIT, credentials));
            } catch (RumorException failure) {
                if (attempt == CONNECT_ATTEMPTS
                        || failure.code() == ErrorCode.DENIED
                        || failure.code() == ErrorCode.NOT_READY) {
                    throw failure;
                }
            }
        }
    }

    /// When the last member of this host was started.
    long lastStart() {
        return lastStart;
    }

    void noteStart() {
        lastStart = System.nanoTime();
    }

    /// Applies to the running process and to later ones.
    ///
    /// @param cores in the format of `taskset`
    void useCores(String cores) throws IOException, InterruptedException {
        affinity = List.of("taskset", "--cpu-list", cores);
        if (isRunning()) {
            // The command fails if a thread ends while it runs.
            String command = "taskset --all-tasks --pid --cpu-list " + cores + " " + process.pid();
            Commands.run("", List.of("sh", "-c", String.join(" || ", Collections.nCopies(3, command))));
        }
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    void signal(String signal) throws IOException, InterruptedException {
        Commands.run("", List.of("sh", "-c", "kill -" + signal + " " + process.pid()));
    }

    /// Sends SIGTERM, and waits for the end of the process.
    void stop() throws IOException, InterruptedException {
        expectStop();
        process.toHandle().destroy();
        awaitEnd("SIGTERM");
    }

    void awaitEnd(String cause) throws IOException, InterruptedException {
        if (!process.waitFor(Timing.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException(name + " still runs " + Timing.LIMIT.toSeconds() + " s after " + cause);
        }
    }

    void kill() throws InterruptedException {
        if (process != null) {
            expectStop();
            process.toHandle().destroyForcibly();
            process.waitFor();
        }
    }

    Duration cpuTime() throws IOException {
        return process.info().totalCpuDuration().orElseThrow(this::ended);
    }

    Process launch(List<String> command, Redirect output) throws IOException {
        noteStart();
        process = new ProcessBuilder(namespace.enter(
                        Stream.concat(affinity.stream(), command.stream()).toList()))
                .redirectOutput(output)
                .redirectError(Redirect.appendTo(log().toFile()))
                .start();
        return process;
    }

    Path log() {
        return installation.logs().resolve(name + ".log");
    }

    IOException ended() {
        try {
            List<String> lines = Files.readAllLines(log());
            return new IOException(name + " has ended: " + (lines.isEmpty() ? "its log is empty" : lines.getLast()));
        } catch (IOException unreadable) {
            return new IOException(name + " has ended", unreadable);
        }
    }
}
