package dev.rumor.trial.soak;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.acceptance.Program;
import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A secured daemon with all front ends and small limits.
@NullMarked
final class Daemon implements AutoCloseable {

    /// Several caches get a share of the heap.
    private static final int HEAP_BYTES = 192 << 20;

    static final String REMOVALS_PROPERTY = "rumor.test.kept-removals";
    static final int KEPT_REMOVALS = 20;

    private final Path directory;
    private final String name;
    private final String bearer;
    private final Address address = freeAddress();
    private final Address http = freeAddress();
    private final Address consul = freeAddress();
    private final Address dns = freeAddress();
    private final Program program;

    /// @param directory has the files of `rumor init`, and `token`
    /// @param earlier the daemons that already run
    Daemon(Path directory, List<Daemon> earlier) throws IOException {
        this.directory = directory;
        name = "n" + (earlier.size() + 1);
        bearer = Files.readString(token()).replaceFirst("(?sm).*^bearer (\\S+).*", "Bearer $1");
        program = Program.start(
                directory,
                "env",
                // Otherwise, a full collection leaves dead objects in regions that are nearly full.
                "RUMOR_JAVA_OPTS=-XX:MarkSweepDeadRatio=0 -XX:TieredStopAtLevel=1 -Xmx%d -D%s=%d"
                        .formatted(HEAP_BYTES, REMOVALS_PROPERTY, KEPT_REMOVALS),
                SoakTrial.LAUNCHER,
                "daemon",
                "--name=" + name,
                "--data-dir=" + name,
                earlier.isEmpty() ? "--first" : "--seeds=" + earlier.getFirst().address,
                "--listen=" + address,
                "--http=" + http,
                "--consul-http=" + consul,
                "--dns=" + dns,
                "--secret-file=cluster.secret",
                "--access-file=access",
                "--retain-bytes=1MiB",
                "--retain-hard=16MiB",
                "--history-size=256KiB");
    }

    private static Address freeAddress() {
        return new Address("127.0.0.1", DaemonProcess.freePorts(1).getFirst());
    }

    private Path token() {
        return directory.resolve("token");
    }

    Path dataDirectory() {
        return directory.resolve(name);
    }

    Program program() {
        return program;
    }

    Address address() {
        return address;
    }

    Address dns() {
        return dns;
    }

    RumorClient connect() {
        return RumorClient.connect(address, new ConnectOptions(TestTimeout.LIMIT, Credentials.token(token())));
    }

    String get(String path) throws IOException {
        return read(open(http, path));
    }

    String getFromConsulApi(String path) throws IOException {
        return read(open(consul, path));
    }

    /// Opens a stream of events, and closes the connection after the first byte.
    void abandonStream(String path) throws IOException {
        HttpURLConnection stream = open(http, path);
        stream.setRequestProperty("Accept", "text/event-stream");
        try {
            stream.getInputStream().skipNBytes(1);
        } finally {
            stream.disconnect();
        }
    }

    private HttpURLConnection open(Address server, String path) throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create("http://" + server + path).toURL().openConnection();
        request.setRequestProperty("Authorization", bearer);
        request.setReadTimeout((int) TestTimeout.LIMIT.toMillis());
        return request;
    }

    private static String read(HttpURLConnection request) throws IOException {
        try (InputStream body = request.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        program.close();
    }

    @Override
    public String toString() {
        return name;
    }
}
