package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A secured daemon with the credentials of the guides, and a job that installs the signed keys below `web/base/`.
@NullMarked
final class SignedHost implements AutoCloseable {

    final DaemonProcess daemon;
    final JobHost host;

    SignedHost(Path home) throws IOException {
        String credentials = home.resolve("credentials").toString();
        String token = "--token-file=" + home.resolve("ops.token");
        JobHost.execute("init", credentials, "--as=ops", "--allow=admin", token).expect(0);
        daemon = new DaemonProcess(
                home,
                "n1",
                DaemonProcess.freePorts(1).getFirst(),
                List.of(),
                "--secret-file=" + credentials + "/cluster.secret",
                "--access-file=" + credentials + "/access");
        host = new JobHost(home, daemon, token);
    }

    /// Starts the daemon, and signs `config/` with `ci.key`.
    void prepare() throws IOException {
        daemon.start().awaitReady();
        String granted = host.rumor("access", "grant", "ci", "--allow=deploy web/");
        host.write("ci.token", granted.replaceAll("(?m)^rumor: .*\n", ""));
        for (String key : List.of("ci.key", "ops.key")) {
            host.write(key, JobHost.execute("token", "--signer").expect(0));
        }
        host.write("config/base/timeout", "30s");
        host.write("jobs/web.toml", """
            sources = ["web/base/"]
            directory = "%s"
            reload = "true"
            pause = "10ms"
            """.formatted(host.path("live")));
        host.rumor("import", host.path("config"), "--prefix=web/", "--sign-with=" + host.path("ci.key"));
    }

    void startJob() {
        host.start();
        awaitTimeout("30s");
    }

    void awaitTimeout(String value) {
        host.awaitFile("live/timeout", value);
    }

    String publicKey(String file) {
        return JobHost.execute("token", "--public-key=" + host.path(file))
                .expect(0)
                .strip();
    }

    /// @param line replaces the setting with the same name
    void configure(String line) throws IOException {
        String others = host.read("jobs/web.toml").replaceAll("(?m)^" + line.split(" ")[0] + " .*\n", "");
        host.write("jobs/web.toml", others + line.strip() + "\n");
    }

    void trust(String... files) throws IOException {
        configure(Stream.of(files).map(this::publicKey).collect(Collectors.joining("\", \"", "signers = [\"", "\"]")));
    }

    /// Returns when the daemon has the new settings of the job.
    void reload() {
        int logged = host.log().length();
        host.process().signal("HUP");
        await().untilAsserted(() -> assertThat(host.log().substring(logged)).contains("reloaded after SIGHUP"));
        awaitJob();
    }

    void awaitJob() {
        await().untilAsserted(() -> assertThat(host.run("consumers").text()).containsPattern("web .*running"));
    }

    /// Returns the id of the rollout.
    String deploy(String timeout, String key) throws IOException {
        host.write("config/base/timeout", timeout);
        String output = host.rumor(
                "deploy",
                host.path("config"),
                "--prefix=web/",
                "--sign-with=" + host.path(key),
                "--soak=1s",
                "--wait=handled");
        Matcher id = Pattern.compile("rollout ([0-9a-f]{10})").matcher(output);
        assertThat(id.find()).as(output).isTrue();
        return id.group(1);
    }

    @Override
    public void close() {
        try (daemon) {
            host.close();
        }
    }
}
