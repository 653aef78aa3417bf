package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the jobs of `docs/guides/apply.md` and `docs/reference/jobs.md` with nginx and HAProxy.
@NullMarked
@Tag("jobs")
class ApplyGuideIT {

    @ParameterizedTest
    @CsvSource({"nginx, web/base/, site.conf", "haproxy, lb/, haproxy.cfg"})
    void theProxyFollowsTheInstancesAndRefusesATakenPort(String program, String prefix, String file, @TempDir Path home)
            throws IOException {
        try (DaemonProcess daemon = new DaemonProcess(
                        home, "n1", DaemonProcess.freePorts(1).getFirst(), List.of(), "--tag=zone=a");
                GuideProxy proxy = new GuideProxy(new JobHost(home, daemon), program, DaemonProcess.freePorts(2));
                Backend first = new Backend("first");
                Backend second = new Backend("second")) {
            JobHost host = proxy.host;
            daemon.start().awaitReady();
            host.start();
            await().untilAsserted(() -> assertThat(host.rumor("usage", prefix)).contains(program));
            deploy(proxy, prefix, file, proxy.port).expect(0);
            assertThat(host.home.resolve("conf.d/" + file)).exists();
            assertThat(host.rumor("consumers")).containsPattern(program + " +n1");

            host.rumor(
                    "service",
                    "add",
                    "shop",
                    "--port=" + first.port(),
                    "--tag=a; injected on;",
                    "--meta=version=1; injected on;");
            proxy.awaitPage("/", "first");
            String working = host.read("conf.d/" + file);
            assertThat(working).doesNotContain("injected");

            assertThat(deploy(proxy, prefix, file, second.port()).expect(1)).contains("n1", "has not taken the files");
            await().untilAsserted(() -> assertThat(host.log()).containsSubsequence("has not taken", "current again"));
            host.awaitFile("conf.d/" + file, working);
            assertThat(proxy.get("/")).isEqualTo("first");
            proxy.restart();
            proxy.awaitPage("/", "first");

            // Both programs reject this address without a query to a name server.
            host.rumor("service", "add", "shop", "--id=bad", "--port=80", "--address=no..name");
            host.awaitFinding("left out", "bad");
            host.rumor("service", "add", "shop", "--port=" + second.port());
            proxy.awaitPage("/", "second");
        }
    }

    @Test
    void aCertificateWaitsForItsKey(@TempDir Path home) throws IOException {
        try (DaemonProcess daemon =
                        new DaemonProcess(home, "n1", DaemonProcess.freePorts(1).getFirst(), List.of());
                JobHost host = new JobHost(home, daemon)) {
            host.write("jobs/tls.toml", GuideProxy.block("tls.toml", 0, 0).replace("/etc/ssl", home.toString()));
            host.install("nginx", "cmp certs/site.crt private/site.key");
            host.install("systemctl", "");
            daemon.start().awaitReady();
            host.start();
            host.rumor("set", "tls/site.crt", "pair");
            host.awaitFinding("tls", "check");
            host.rumor("set", "tls/site.key", "pair");
            host.awaitLog("changes 2 files");
            assertThat(Files.getPosixFilePermissions(home.resolve("certs/site.crt")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
            assertThat(Files.getPosixFilePermissions(home.resolve("private/site.key")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    private static JobHost.Result deploy(GuideProxy proxy, String prefix, String file, int port) throws IOException {
        proxy.host.write("config/" + file + ".peb", GuideProxy.block(file + ".peb", port, proxy.revisionPort));
        return proxy.host.run(
                "deploy",
                proxy.host.path("config"),
                "--prefix",
                prefix,
                "--prune",
                "--show-values",
                "--soak=1s",
                "--wait",
                "handled");
    }
}
