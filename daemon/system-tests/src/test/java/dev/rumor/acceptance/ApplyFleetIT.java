package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Signed deployments to six secured daemons in two zones. Four hosts run nginx with the job of the guide, a second
/// service and a password. The cases share the daemons.
@NullMarked
@Tag("jobs")
class ApplyFleetIT {

    private static final String PASSWORD = "correct-horse-battery";
    private static final String READ_PASSWORD = "(key('secrets.yaml') | from_yaml).password";
    private static final String SITE = "conf.d/site.conf";
    private static final String EXTRA = "config/base/extra.conf.peb";

    private static final String LOCATIONS = """
        location /cart { proxy_pass http://cart; }
        location /password { return 200 "{{ %s }}"; }
        location /page { return 200 "{{ key('page') }}"; }
        location /timeout { return 200 "{{ key('timeout') }}"; }
        location / {""".formatted(READ_PASSWORD);

    private static final String CART = """
        upstream cart {
            server 127.0.0.1:1 down;
        {% for each in service("cart") %}
            server {{ each.endpoint }};
        {% endfor %}
        }
        """;

    private final Map<String, GuideProxy> proxies = new TreeMap<>();
    private final List<DaemonProcess> daemons = new ArrayList<>();

    @RegisterExtension
    private final TestResources resources = new TestResources();

    private Path root;
    private JobHost ci;
    private JobHost database;
    private RumorClient client;
    private String signers;

    @BeforeEach
    void startHosts(@TempDir Path directory) throws IOException {
        root = directory;
        Path token = root.resolve("ci.token");
        JobHost.execute("init", root + "/credentials", "--as=ci", "--allow=admin", "--token-file=" + token)
                .expect(0);
        signers = "signers = ['%s']\n"
                .formatted(JobHost.execute("token", "--public-key", token.toString())
                        .expect(0)
                        .strip());
        ExternalTool.required("age-keygen").run("", "-o", root + "/web.identity");

        database = resources.add(startDaemon("a-db"));
        startDaemon("b-db");
        for (String name : List.of("a-web1", "a-web2", "b-web1", "b-web2")) {
            addProxy(name);
        }
        daemons.forEach(DaemonProcess::awaitReady);
        proxies.values().forEach(each -> each.host.start());
        ci = new JobHost(root.resolve("ci"), daemons.getFirst(), "--token-file=" + token);
        ConnectOptions options = new ConnectOptions(TestTimeout.LIMIT, Credentials.token(token));
        client = resources.add(
                RumorClient.connect(Address.parse(daemons.getFirst().address()), options));
        await("all members")
                .until(() -> client.members().stream()
                                .filter(each -> each.state().equals("active"))
                                .count()
                        == daemons.size());
        await().untilAsserted(() -> assertThat(ci.rumor("usage", "web/")).contains(proxies.keySet()));
    }

    /// The first letter of the name is the zone.
    private JobHost startDaemon(String name, String... more) throws IOException {
        List<String> options = new ArrayList<>(List.of(more));
        options.add("--tag=zone=" + name.charAt(0));
        options.add("--secret-file=" + root.resolve("credentials/cluster.secret"));
        options.add("--access-file=" + root.resolve("credentials/access"));
        daemons.stream().findFirst().ifPresent(first -> options.add("--seeds=" + first.address()));
        Path home = Files.createDirectory(root.resolve(name));
        DaemonProcess daemon = new DaemonProcess(
                home, name, DaemonProcess.freePorts(1).getFirst(), List.of(), options.toArray(String[]::new));
        daemons.add(resources.add(daemon.start()));
        return new JobHost(
                home, daemon, "--token-file=" + daemon.dataDirectory().resolve("local.token"));
    }

    private void addProxy(String name) throws IOException {
        List<Integer> ports = DaemonProcess.freePorts(2);
        JobHost host = startDaemon(name, "--tag=port=" + ports.get(0), "--tag=revision=" + ports.get(1));
        proxies.put(name, resources.add(new GuideProxy(host, "nginx", ports)));
        String job = host.read("jobs/nginx.toml").replace("\"service:shop\"", "'service:shop', 'service:cart'");
        host.write("jobs/nginx.toml", job + signers + "identity = '../../web.identity'\n");
    }

    @Test
    void onlySignedAndWorkingFilesReachTheHosts() throws IOException {
        oneJobRendersKeysServicesZonesAndThePassword();

        stopsAtOneHost(EXTRA, "\n{{ key('missing') }}", "line 2");
        stopsAtOneHost(
                EXTRA,
                "server { listen 127.0.0.1:" + resources.add(new Backend("")).port() + "; }",
                "has not taken the files");
        assertThat(stopsAtOneHost("config/zone/b/timeout", "soon", "check:")).startsWith("b-");

        anErrorQuotesThePasswordOnlyInAPrivateFile("{{ " + READ_PASSWORD + " | int }}", "line 1");
        anErrorQuotesThePasswordOnlyInAPrivateFile("{{ " + READ_PASSWORD + " }};", "check:");

        anotherHostChangesNoFile("set", "web/base/page", "unsigned");
        anotherHostChangesNoFile("delete", "web/zone/b/timeout");
        unlistedKeysAreIgnored();

        anAbortAndAnUndoRestoreTheSignedSet();
        anEmergencyImportSupersedesADeployment();
        onlyThePrivateFilesOfTheProxiesContainThePassword();
        aLargeListChangesAtOnce();
    }

    private void oneJobRendersKeysServicesZonesAndThePassword() throws IOException {
        String site = GuideProxy.block("site.conf.peb", "{{ host.tags.port }}", "{{ host.tags.revision }}");
        ci.write("config/base/site.conf.peb", CART + site.replace("location / {", LOCATIONS));
        ci.write(EXTRA, "# empty\n");
        ci.write("config/base/page", "one\n");
        ci.write("config/base/timeout", "300s\n");
        ci.write("config/zone/b/timeout", "400s\n");
        String recipient = new ExternalTool("age-keygen").run("", "-y", root + "/web.identity");
        Path secrets = ci.write("config/base/secrets.yaml", "password: " + PASSWORD + "\n");
        ExternalTool.required("sops").run("", "encrypt", "--age", recipient, "--in-place", secrets.toString());
        deploy().expect(0);

        moveService("shop", "shop");
        moveService("cart", "cart");
        awaitPage("/password", PASSWORD);
        proxies.forEach((name, proxy) -> proxy.awaitPage("/timeout", name.startsWith("a") ? "300s" : "400s"));
    }

    /// Returns the name of that host.
    private String stopsAtOneHost(String file, String content, String reason) throws IOException {
        String good = ci.read(file);
        Map<String, Integer> logged = new TreeMap<>();
        proxies.forEach((name, proxy) -> logged.put(name, proxy.host.log().length()));
        ci.write(file, content);
        String output = deploy().expect(1);
        ci.write(file, good);

        String canary = onlyReachedHost();
        assertThat(output).contains(canary, reason).doesNotContain(PASSWORD);
        GuideProxy proxy = Objects.requireNonNull(proxies.get(canary));
        assertThat(proxy.get("/shop")).isEqualTo("shop");
        await().untilAsserted(() -> assertThat(proxy.host.log().substring(logged.getOrDefault(canary, 0)))
                .containsSubsequence(reason, "current again"));
        proxy.restart();
        awaitPage("/page", "one");
        proxies.forEach((name, each) -> assertThat(
                        each.host.log().substring(logged.getOrDefault(name, 0)).contains(reason))
                .as(each.host::log)
                .isEqualTo(name.equals(canary)));
        return canary;
    }

    private void anErrorQuotesThePasswordOnlyInAPrivateFile(String template, String reason) throws IOException {
        JobHost host = Objects.requireNonNull(proxies.get(stopsAtOneHost(EXTRA, template, reason))).host;
        assertThat(host.read("conf.d/.rumor-watch/error")).contains(PASSWORD);
        assertThat(ci.run("rollout", "status", "--show-values", newestRollout().id())
                        .text())
                .contains(reason)
                .doesNotContain(PASSWORD);

        String good = ci.read(EXTRA);
        ci.write(EXTRA, template);
        assertThat(host.run(
                                "apply",
                                host.path("jobs"),
                                "--dry-run",
                                "--show-values",
                                "--with=web/=" + ci.path("config"))
                        .text())
                .contains("extra.conf")
                .doesNotContain(PASSWORD);
        importSigned(); // unlike a deployment, it leaves the error in place
        ci.awaitFinding(proxies.keySet().toArray(String[]::new));
        for (List<String> command : List.of(List.of("doctor", "--json"), List.of("usage", "web/", "--json"))) {
            assertThat(await().until(
                                    () -> ci.run(command.toArray(String[]::new)).text(), text -> text.contains(reason)))
                    .doesNotContain(PASSWORD);
        }
        assertThat(host.run("apply", host.path("jobs"), "--dry-run", "--show-values")
                        .text())
                .contains("extra.conf")
                .doesNotContain(PASSWORD);
        ci.write(EXTRA, good);
        importSigned();
        ci.awaitNoFinding();
    }

    private void anotherHostChangesNoFile(String... command) throws IOException {
        List<String> before = sitesWithoutRevisionAndInstances();
        assertThat(database.rumor(command)).contains("--sign");
        ci.awaitFinding("b-web1", "b-web2", command[1]);
        moveService("cart", "cart after " + command[0]);
        assertThat(sitesWithoutRevisionAndInstances()).isEqualTo(before);
        importSigned();
        ci.awaitNoFinding();
    }

    private void unlistedKeysAreIgnored() throws IOException {
        database.rumor("set", "web/zone/a/page", "unsigned", "--wait=all");
        database.rumor("set", "web/base/unsigned.conf.peb", "# unsigned", "--wait=all");
        moveService("cart", "cart after new keys");
        for (GuideProxy proxy : proxies.values()) {
            assertThat(proxy.get("/page")).isEqualTo("one");
            assertThat(proxy.host.home.resolve("conf.d/unsigned.conf")).doesNotExist();
        }
        importSigned();
    }

    private void anAbortAndAnUndoRestoreTheSignedSet() throws IOException {
        CompletableFuture<JobHost.Result> aborted = deployToCanary("two");
        ci.rumor("rollout", "abort", newestRollout().id());
        aborted.join().expect(1);
        awaitPage("/page", "one");

        deploy().expect(0);
        awaitPage("/page", "two");
        ci.rumor("rollout", "undo", newestRollout().id());
        awaitPage("/page", "one");
        ci.awaitNoFinding();
    }

    private void anEmergencyImportSupersedesADeployment() throws IOException {
        CompletableFuture<JobHost.Result> superseded = deployToCanary("three");
        ci.write("config/base/page", "one\n");
        ci.write("config/base/timeout", "400s\n");
        importSigned();
        awaitPage("/timeout", "400s");
        awaitPage("/page", "one");
        superseded.join().expect(1);
        ci.awaitNoFinding();
    }

    private void onlyThePrivateFilesOfTheProxiesContainThePassword() throws IOException {
        ci.rumor("backup", ci.path("backup"));
        assertThat(filesWith("ENC[AES256_GCM"))
                .as("the search can read backups and data directories")
                .contains("ci/backup")
                .anyMatch(file -> file.startsWith("b-db/"));
        assertThat(filesWith(PASSWORD)).contains("a-web1/" + SITE).allSatisfy(file -> {
            assertThat(file).matches(".-web./conf\\.d/(site\\.conf|\\.rumor-watch/.*)");
            Path entry = root.resolve(Path.of(file).subpath(0, 3));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(entry)))
                    .endsWith("------");
        });
    }

    /// Ignores the files that disappear during the search.
    private List<String> filesWith(String text) {
        String search = "cd \"$0\" && grep -rlsF \"$1\" * || true";
        return new ExternalTool("sh")
                .run("", "-c", search, root.toString(), text)
                .lines()
                .toList();
    }

    private void aLargeListChangesAtOnce() throws IOException {
        database.install("load", "echo $(cat list/* | uniq -c) >>loaded");
        database.write(
                "jobs/list.toml",
                signers + "sources = ['block/']\ndirectory = '../list'\nreload = 'load'\npause = '1ms'");
        database.start();
        importList("old", 1);
        importList("new", 125_000); // 20 MB
        assertThat(database.read("loaded").lines()).containsExactly("40 old", "5000000 new");
    }

    private void importList(String version, int linesPerPart) throws IOException {
        int parts = 40;
        for (int part = 0; part < parts; part++) {
            ci.write("list/part" + part, (version + "\n").repeat(linesPerPart));
        }
        ci.rumor("import", ci.path("list"), "--prefix=block/", "--sign");
        String complete = parts * linesPerPart + " " + version;
        await().untilAsserted(() ->
                assertThat(database.home.resolve("loaded")).content().contains(complete));
    }

    private JobHost.Result deploy() {
        return deploy("1s");
    }

    private JobHost.Result deploy(String soak) {
        return ci.run(
                "deploy", ci.path("config"), "--prefix=web/", "--prune", "--sign", "--show-values", "--soak=" + soak);
    }

    private CompletableFuture<JobHost.Result> deployToCanary(String page) throws IOException {
        ci.write("config/base/page", page + "\n");
        CompletableFuture<JobHost.Result> result = CompletableFuture.supplyAsync(
                () -> deploy("1h"), Thread.ofPlatform().daemon()::start);
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(proxies.values())
                        .satisfiesOnlyOnce(
                                proxy -> assertThat(proxy.get("/page")).isEqualTo(page)));
        return result;
    }

    private void importSigned() {
        ci.rumor("import", ci.path("config"), "--prefix=web/", "--prune", "--sign");
        ci.rumor("set", "imported", "yes", "--wait=all"); // the writes of a member arrive in order
    }

    private void moveService(String service, String page) throws IOException {
        client.register(
                ServiceDefinition.of(service, resources.add(new Backend(page)).port()));
        awaitPage("/" + service, page);
    }

    private void awaitPage(String path, String content) {
        proxies.values().forEach(proxy -> proxy.awaitPage(path, content));
    }

    private List<String> sitesWithoutRevisionAndInstances() {
        return proxies.values().stream()
                .map(proxy -> proxy.host.read(SITE).replaceAll("(?m)^ +(server|return) .*", ""))
                .toList();
    }

    private RolloutReport newestRollout() {
        return client.rollouts().stream()
                .max(Comparator.comparing(RolloutReport::started))
                .orElseThrow();
    }

    private String onlyReachedHost() {
        List<RolloutReport.Host> reached = newestRollout().hosts().stream()
                .filter(host -> host.state() != RolloutReport.HostState.WAITING)
                .toList();
        assertThat(reached).hasSize(1);
        return reached.getFirst().name();
    }
}
