package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the jobs of `docs/guides/apply.md` with nginx and HAProxy.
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

    private static JobHost.Result deploy(GuideProxy proxy, String prefix, String file, int port) throws IOException {
        proxy.host.write("config/" + file + ".peb", GuideProxy.block(file + ".peb", port, proxy.revisionPort));
        return proxy.host.run("deploy", proxy.host.path("config"), "--prefix", prefix, "--prune", "--soak=1s");
    }
}
