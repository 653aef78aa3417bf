package dev.rumor.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import dev.rumor.releases.Host;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/// A daemon with its own files and its watcher. It has at most one fault at a time.
final class Machine implements AutoCloseable {

    enum Fault {
        NONE,
        BROKEN_COMMAND,
        MISSING_RIGHT,
        DAMAGED_FILE
    }

    record Credentials(String secret, String access, String bearer) {}

    static final String SECRET = "secret";
    static final String ACCESS = "access";
    static final String SETTINGS = "rumor.properties";
    static final String SERVICE = "services/web.json";
    static final String MANIFEST = ".rumor-manifest";

    private static final String DB_RIGHT = "web get " + Model.DB + "\n";
    private static final String BARRIER = "barrier";

    private final Terminal terminal;
    private final Credentials credentials;
    private final Path directory;
    private final Host host;
    private final Watcher watcher;
    private final Map<String, String> validFiles = new HashMap<>();
    private String[] options;
    private Fault fault = Fault.NONE;
    private boolean editedSinceStart;
    private Set<String> keptFiles = Set.of();

    Machine(Terminal terminal, String name, Credentials credentials) {
        this.terminal = terminal;
        this.credentials = credentials;
        directory = terminal.directory().resolve(name);
        host = new Host(
                directory,
                name,
                "--config=" + SETTINGS,
                "--secret-file=" + SECRET,
                "--access-file=" + ACCESS,
                "--services-dir=services",
                "--failure-timeout=30s");
        watcher = new Watcher(terminal.release(), directory, host.address());
        save(SECRET, credentials.secret());
        save(ACCESS, credentials.access() + DB_RIGHT);
        save(SETTINGS, "");
        save(SERVICE, "{\"service\": {\"name\": \"web\", \"port\": 80}}");
    }

    String address() {
        return host.address();
    }

    Program daemon() {
        return host.daemon();
    }

    Watcher watcher() {
        return watcher;
    }

    Fault fault() {
        return fault;
    }

    boolean isEditedSinceStart() {
        return editedSinceStart;
    }

    /// The prefix of the keys that the watcher may get.
    String readablePrefix() {
        return fault == Fault.MISSING_RIGHT ? Model.WEB : Model.APP;
    }

    /// The keys whose files the watcher had when it lost the right to them.
    Set<String> keptFiles() {
        return keptFiles;
    }

    void start(String dataDir, String seeds) {
        options = new String[] {"--cluster", "production", "--data-dir", dataDir, "--seeds", seeds};
        host.start(terminal.release(), options);
        editedSinceStart = false;
    }

    void awaitReady() {
        host.awaitReady();
        await("readiness of " + this).until(() -> send("GET", "/ready").statusCode() == 200);
    }

    void killDaemon() {
        host.close();
    }

    void restartDaemon(boolean kills) {
        terminal.note(this + ": restart the daemon with " + (kills ? "SIGKILL" : "SIGTERM"));
        if (kills) {
            killDaemon();
        } else {
            host.daemon().stop();
        }
        startDaemonAgain();
    }

    void startDaemonAgain() {
        host.start(terminal.release(), options);
        editedSinceStart = false;
        awaitReady();
    }

    void edit(String file, String validText) {
        terminal.note(this + ": write '" + validText + "' to " + file);
        save(file, validText);
    }

    void damage(String file, String invalidText) {
        begin(Fault.DAMAGED_FILE, "write '" + invalidText + "' to " + file);
        // The access file keeps its clients, like a file with one mistyped line.
        TextFiles.write(directory.resolve(file), (file.equals(ACCESS) ? validFiles.get(file) : "") + invalidText);
        editedSinceStart = true;
    }

    void breakCommand() {
        begin(Fault.BROKEN_COMMAND, "break the command of the watcher");
        watcher.breakCommand();
    }

    void revokeRight(Map<String, String> keys) {
        begin(Fault.MISSING_RIGHT, "revoke the right of the watcher to " + Model.DB);
        keptFiles = Model.select(watcher.loaded(), Model.DB).keySet();
        keptFiles.retainAll(keys.keySet());
        loadAccess(credentials.access());
    }

    private void begin(Fault next, String description) {
        repair();
        terminal.note(this + ": " + description);
        fault = next;
    }

    void repair() {
        switch (fault) {
            case NONE -> {
                return;
            }
            case BROKEN_COMMAND -> watcher.repairCommand();
            case MISSING_RIGHT -> loadAccess(credentials.access() + DB_RIGHT);
            case DAMAGED_FILE -> validFiles.forEach((file, text) -> TextFiles.write(directory.resolve(file), text));
        }
        terminal.note(this + ": repair " + fault);
        fault = Fault.NONE;
        keptFiles = Set.of();
    }

    void repairFiles() {
        if (fault == Fault.DAMAGED_FILE) {
            repair();
        }
    }

    private void save(String file, String text) {
        validFiles.put(file, text);
        TextFiles.write(directory.resolve(file), text);
        editedSinceStart = true;
    }

    private void loadAccess(String text) {
        long before = accessReloads();
        save(ACCESS, text);
        host.daemon().signal("HUP");
        await("reload of the access file").until(() -> accessReloads() > before);
    }

    private long accessReloads() {
        return host.log().stream()
                .filter(line -> line.contains("reloaded") && line.endsWith(ACCESS))
                .count();
    }

    /// Returns when all members have the earlier writes of this daemon, because they arrive in order.
    void awaitReplication() {
        request("PUT", "/v1/keys/" + BARRIER + "?wait=all&within=" + TestTimeout.OPTION);
    }

    /// Omits the manifests, whose effect on the jobs is checked instead of their text.
    Map<String, String> stableKeys() {
        Map<String, String> keys = new TreeMap<>();
        request("GET", "/v1/keys?stable")
                .lines()
                .map(JsonMapper.shared()::readTree)
                .forEach(line ->
                        keys.put(line.get("key").asString(), line.get("value").asString()));
        keys.keySet().removeIf(key -> key.equals(BARRIER) || key.endsWith(MANIFEST));
        return keys;
    }

    boolean isSigned(String prefix) {
        return request("GET", "/v1/keys?stable").contains('"' + prefix + MANIFEST + '"');
    }

    /// The HTTP status of a request that needs a valid token, but reads no key.
    int statusFor(String bearer) {
        return host.send("GET", "/v1/members", "", BodyHandlers.discarding(), "Authorization", bearer)
                .statusCode();
    }

    /// The checks read through HTTP, which saves the start of a JVM.
    String request(String method, String path) {
        HttpResponse<String> response = send(method, path);
        assertThat(response.statusCode())
                .as("%s %s on %s: %s", method, path, this, response.body())
                .isBetween(200, 299);
        return response.body();
    }

    private HttpResponse<String> send(String method, String path) {
        return host.send(method, path, "", BodyHandlers.ofString(), "Authorization", credentials.bearer());
    }

    @Override
    public void close() {
        watcher.close();
        host.close();
    }

    @Override
    public String toString() {
        return host.name();
    }
}
