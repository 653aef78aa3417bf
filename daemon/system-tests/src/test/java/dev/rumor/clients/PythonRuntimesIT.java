package dev.rumor.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.acceptance.Program;
import dev.rumor.clients.AppHosts.CommandResult;
import dev.rumor.clients.Shop.Page;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the Python client in servers that fork, with greenlets, and in workers that give up their rights.
@NullMarked
@Tag("workers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // JUnit calls start first
class PythonRuntimesIT {

    private static final Path PROGRAMS = Checkout.ROOT.resolve("daemon/system-tests/src/test/clients");
    private static final int WORKERS = 2;

    private AppHosts hosts;
    private DaemonProcess host;
    private Path pages;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        List.of("gunicorn", "uwsgi").forEach(ExternalTool::required);
        hosts = new AppHosts(directory, 1);
        hosts.start();
        host = hosts.host(1);
    }

    @BeforeEach
    void createPages() throws IOException {
        pages = Files.createTempDirectory(hosts.directory, "pages");
        AppHosts.replace(pages.resolve("prices"), "old");
        assertThat(hosts.rumor(host, "set", "flags/checkout", "off").code()).isZero();
    }

    @AfterAll
    void stop() {
        if (hosts != null) {
            hosts.close();
        }
    }

    /// @param patch the library that the application installs before the fork
    @ParameterizedTest
    @CsvSource({"sync, none", "gevent, gevent", "gevent, none", "eventlet, eventlet", "eventlet, none", "sync, eventlet"
    })
    void everythingContinuesInThePreloadedWorkersOfGunicorn(String worker, String patch) {
        String command = "PATCH=%s gunicorn shop_with_callbacks:app --preload --worker-class %s --workers %d"
                + " --bind 127.0.0.1:0 --timeout 600";
        try (Shop shop = shop(command.formatted(patch, worker, WORKERS))) {
            assertCallbacksRunWithoutRequests(shop);
            assertCachesAndFlagsFollow(shop);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--lazy-apps", "--py-call-uwsgi-fork-hooks"})
    void everythingRunsUnderUwsgiWith(String setting) {
        try (Shop shop = uwsgi("--module shop_with_callbacks:app --enable-threads " + setting)) {
            assertCallbacksRunWithoutRequests(shop);
            assertCachesAndFlagsFollow(shop);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--enable-threads", "--threads 2"})
    void cachesAndFlagsNeedOnlyThreadsUnderUwsgi(String setting) {
        try (Shop shop = uwsgi("--module shop:app " + setting)) {
            await("workers that count before their first request")
                    .failFast(shop::assertRunning)
                    .untilAsserted(() -> assertThat(assertHandled("set", "flags/checkout", "off"))
                            .contains("(%d processes)".formatted(WORKERS)));
            assertCachesAndFlagsFollow(shop);
        }
    }

    /// Newer releases of uWSGI always have threads, so the unit tests cover their absence.
    @ParameterizedTest
    @ValueSource(strings = {"--enable-threads", "--enable-threads --py-call-osafterfork"})
    void callbacksRefuseToStartInTheMasterOfUwsgi(String setting) {
        try (Shop shop = uwsgi("--module shop_with_callbacks:app " + setting)) {
            assertThat(shop.exitCode()).isNotZero();
            assertThat(shop.log()).contains("uWSGI; set lazy-apps or py-call-uwsgi-fork-hooks");
        }
    }

    /// The paths are relative, and the master makes no request.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "RUMOR_NODE=NODE RUMOR_TOKEN_FILE=private/app.token",
                "RUMOR_URL=https://HTTP RUMOR_TOKEN_FILE=private/app.token RUMOR_TLS_CA=private/https.crt",
                "RUMOR_NODE=NODE RUMOR_DATA_DIR=private"
            })
    void aWorkerKeepsItsCredentialsWithoutItsRightsAndItsDirectory(String variables) throws IOException {
        Path files = Files.createDirectory(pages.resolve("private"));
        Path data = host.dataDirectory();
        for (Path file : List.of(hosts.appToken, data.resolve("https.crt"), data.resolve("local.token"))) {
            Files.copy(file, files.resolve(file.getFileName()));
        }
        String program = """
            import os, rumor
            client = rumor.Rumor(timeout=120)
            if os.fork():
                os.wait()
                os.chmod("private", 0o700)
            else:
                os.chmod("private", 0)
                os.chdir("/")
                if os.getuid() == 0:
                    os.setuid(65534)
                print(client.get("flags/checkout"), client.watch("flags/", name="worker")["checkout"])
            """;
        String settings = variables.replace("=NODE", "=" + host.address()).replace("HTTP", host.httpAddress());
        String[] arguments = Stream.concat(
                        Stream.of(settings.split(" ")),
                        Stream.of("PYTHONPATH=" + Clients.CURRENT.python(), "/usr/bin/python3", "-Bc", program))
                .toArray(String[]::new);

        try (Program worker = Program.start(pages, "env", arguments)) {
            assertThat(worker.exitCode()).isZero();
            assertThat(worker.outputLines()).as("%s", worker.errorLines()).containsExactly("off off");
        }
    }

    private Shop uwsgi(String options) {
        return shop("uwsgi --plugin python3 --http-socket 127.0.0.1:0 --need-app --master --processes %d %s"
                .formatted(WORKERS, options));
    }

    private Shop shop(String command) {
        Stream<String> path = Stream.of("--pythonpath", PROGRAMS.toString());
        return new Shop(
                hosts,
                host,
                pages,
                Stream.concat(Stream.of(command.split(" ")), path).toList());
    }

    private void assertCallbacksRunWithoutRequests(Shop shop) {
        await().failFast(shop::assertRunning).untilAsserted(() -> {
            String text = UUID.randomUUID().toString();
            assertHandled("broadcast", "--topic=news", text);
            assertHandled("set", "motto/text", text);
            assertThat(shop.children()).as(shop::log).hasSize(WORKERS).allSatisfy(worker -> {
                assertThat(pages.resolve("news-" + worker.pid())).hasContent(text);
                assertThat(pages.resolve("motto-" + worker.pid())).hasContent(text);
            });
        });
    }

    private void assertCachesAndFlagsFollow(Shop shop) {
        shop.awaitPort();
        await("a page from a cache").failFast(shop::assertRunning).until(() -> {
            String text = UUID.randomUUID().toString();
            AppHosts.replace(pages.resolve("prices"), text);
            return shop.request().filter(page -> !page.text().equals(text)).isPresent();
        });
        AppHosts.replace(pages.resolve("prices"), "new");

        await().untilAsserted(() -> assertHandled("broadcast", "--topic=cache.pages", "/prices"));
        await().untilAsserted(() -> assertHandled("set", "flags/checkout", "on"));

        for (int k = 0; k < 10 * WORKERS; k++) {
            Page page = shop.request().orElseThrow(() -> new AssertionError(shop.log()));
            assertThat(List.of(page.text(), page.checkout())).as(shop::log).containsExactly("new", "on");
        }
        assertThat(shop.log()).doesNotContain("Traceback");
    }

    private String assertHandled(String... command) {
        CommandResult result = hosts.rumor(
                host,
                Stream.concat(Stream.of(command), Stream.of("--wait=handled", "--within=15s"))
                        .toArray(String[]::new));
        assertThat(result.code()).as(result.text()).isZero();
        return result.text();
    }
}
