package dev.rumor.acceptance;

import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Status;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/// A daemon in a process of its own, on a free port. It can be killed and started again with the same options.
public final class DaemonProcess implements AutoCloseable {

    /// A port remains free until its daemon has started, so another call must not return it again.
    private static final Set<Integer> RETURNED_PORTS = ConcurrentHashMap.newKeySet();

    /// For the same reason, each of the test JVMs that run at the same time has its own range of ports.
    private static final int RANGE_SIZE = 2_750;

    /// The JVMs of a pool have consecutive numbers. The first range belongs to a JVM outside the pool.
    private static final int RANGE_START = 10_000 + (Integer.getInteger("test.fork", -1) % 7 + 1) * RANGE_SIZE;

    private final Path directory;
    private final String name;
    private final int port;
    private final List<String> options;
    private int heapMib = 320;

    /// Most daemons live for seconds. The optimizing compiler would use most of their CPU time.
    private int compilerLevel = 1;

    /// Null for this build.
    private Path launcher;

    private ConnectOptions clientOptions = ConnectOptions.of(TestTimeout.LIMIT);
    private Program program;

    /// Does not start the daemon.
    ///
    /// @param directory for its data and output
    /// @param seeds ports of other daemons on this machine
    /// @param more additional options
    public DaemonProcess(Path directory, String name, int port, List<Integer> seeds, String... more) {
        this.directory = directory;
        this.name = name;
        this.port = port;
        options = new ArrayList<>(List.of("daemon", "--name", name, "--listen", address()));
        if (!List.of(more).contains("--ephemeral")) {
            options.addAll(List.of("--data-dir", dataDirectory().toString()));
        }
        if (!seeds.isEmpty()) {
            options.add("--seeds");
            options.add(String.join(
                    ",", seeds.stream().map(each -> "127.0.0.1:" + each).toList()));
        }
        options.addAll(List.of(more));
    }

    /// Takes effect at the next start.
    public DaemonProcess withHeap(int mib) {
        heapMib = mib;
        return this;
    }

    /// For measurements: the JVM compiles the code as it does for `rumor daemon`.
    public DaemonProcess withOptimizingCompiler() {
        compilerLevel = 4;
        return this;
    }

    /// Runs another build, such as an earlier release. Takes effect at the next start.
    public DaemonProcess withLauncher(Path file) {
        launcher = file;
        return this;
    }

    /// For a daemon with security: [#client] uses this token.
    public DaemonProcess withToken(Path file) {
        clientOptions = new ConnectOptions(TestTimeout.LIMIT, Credentials.token(file));
        return this;
    }

    /// Returns different free ports. They are below the range from which systems choose ports for clients, so
    /// that no other process takes them before the daemon does.
    public static List<Integer> freePorts(int count) {
        // The end of the range is left for the ports that follow those of firstOfConsecutiveFreePorts.
        List<Integer> ports = ThreadLocalRandom.current()
                .ints(100_000, RANGE_START, RANGE_START + RANGE_SIZE - 400)
                .filter(RETURNED_PORTS::add)
                .filter(DaemonProcess::isFree)
                .limit(count)
                .boxed()
                .toList();
        if (ports.size() < count) {
            throw new AssertionError("this JVM has used all of its " + RANGE_SIZE + " ports");
        }
        return ports;
    }

    /// Returns the first of `count` consecutive free ports. The ports 100, 200 and 300 above them are also free.
    public static int firstOfConsecutiveFreePorts(int count) {
        for (int attempt = 0; attempt < 100; attempt++) {
            int first = freePorts(1).getFirst();
            if (IntStream.range(first, first + count)
                    .flatMap(port -> IntStream.of(port, port + 100, port + 200, port + 300))
                    .allMatch(DaemonProcess::isFree)) {
                return first;
            }
        }
        throw new AssertionError("no " + count + " free ports in a row");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    public String name() {
        return name;
    }

    public Path dataDirectory() {
        return directory.resolve(name);
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    /// The HTTP address; the option `--http` must be set.
    public String httpAddress() {
        return options.get(options.indexOf("--http") + 1);
    }

    public DaemonProcess start() {
        List<String> jvmOptions = List.of("-Xmx" + heapMib + "m", "-XX:TieredStopAtLevel=" + compilerLevel);
        if (launcher == null) {
            program = Program.startRumor(directory, jvmOptions, options);
        } else {
            List<String> arguments =
                    new ArrayList<>(List.of("RUMOR_JAVA_OPTS=" + String.join(" ", jvmOptions), launcher.toString()));
            arguments.addAll(options);
            program = Program.start(directory, "env", arguments.toArray(String[]::new));
        }
        return this;
    }

    /// Returns the line that the daemon prints when it is ready.
    public String awaitReady() {
        return await("ready line of " + name).until(this::firstLine, line -> !line.isEmpty());
    }

    private String firstLine() {
        if (!program.isAlive()) {
            throw new AssertionError(name + " exited before it was ready: " + program.errorLines());
        }
        return program.outputLines().stream().findFirst().orElse("");
    }

    public void signal(String signal) {
        program.signal(signal);
    }

    /// All other processes get priority over this one. Works only on Linux.
    public void useOnlyIdleCpu() throws IOException, InterruptedException {
        Process chrt = new ProcessBuilder("chrt", "--all-tasks", "--idle", "--pid", "0", String.valueOf(program.pid()))
                .inheritIO()
                .start();
        if (chrt.waitFor() != 0) {
            throw new IOException("cannot change the priority of " + name);
        }
    }

    /// Sends SIGKILL.
    public void kill() {
        program.close();
    }

    public boolean isAlive() {
        return program.isAlive();
    }

    public int exitCode() {
        return program.exitCode();
    }

    public long residentBytes() {
        return program.residentBytes();
    }

    public List<String> log() {
        return program.errorLines();
    }

    /// Each start has its own file.
    public Path logFile() {
        return program.errors();
    }

    /// Starts `rumor COMMAND --node <this daemon>`.
    Program startCommand(String command, String... arguments) {
        List<String> all = new ArrayList<>(List.of(command, "--node", address(), "--timeout", TestTimeout.OPTION));
        all.addAll(List.of(arguments));
        return Program.startCommand(directory, all.toArray(String[]::new));
    }

    /// Uses the client library, which is faster than starting `rumor status`.
    public Status status() {
        try (RumorClient client = client()) {
            return client.status();
        }
    }

    public RumorClient client() {
        return RumorClient.connect(Address.parse(address()), clientOptions);
    }

    /// The number of stored records.
    public long records() {
        return status().records();
    }

    /// Runs `rumor read --json`.
    Records readRecords() {
        try (Program read = startCommand("read", "--json")) {
            if (read.exitCode() != 0) {
                throw new AssertionError("cannot read at " + name + ": " + read.errorLines());
            }
            return Records.read(read.output());
        }
    }

    @Override
    public void close() {
        if (program != null) {
            program.close();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
