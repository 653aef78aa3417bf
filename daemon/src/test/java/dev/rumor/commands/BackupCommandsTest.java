package dev.rumor.commands;

import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `backup` and `restore` against a real node.
class BackupCommandsTest {

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path directory;

    private Path file;
    private Rumor node;
    private byte[] input = {};
    private OutputStream output;
    private boolean isTerminal;

    @BeforeEach
    void start() throws IOException {
        file = directory.resolve("keys.backup");
        node = nodes.start("n1").ready().join();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    /// Returns the standard output and the standard error in the order in which a terminal shows them.
    private String offline(int expectedCode, String command) {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        Stdio stdio = new Stdio(
                new ByteArrayInputStream(input), output == null ? terminal : output, terminal, _ -> isTerminal);
        String[] arguments = Arrays.stream(command.split(" "))
                .map(word -> word.replace("FILE", file.toString()).replace("DIR", directory.toString()))
                .toArray(String[]::new);
        int code = RumorCommand.commandLine(stdio, Map.of(), arguments).execute(arguments);
        assertThat(code).as(terminal.toString(UTF_8)).isEqualTo(expectedCode);
        return terminal.toString(UTF_8);
    }

    private String run(int expectedCode, String command) {
        return offline(expectedCode, command + " --timeout 2m --node " + node.address());
    }

    @Test
    void theFileIsPrivateHasItsChecksumAndIsNotOverwritten() throws Exception {
        run(0, "set a 1");
        String output = run(0, "backup FILE");
        byte[] first = Files.readAllBytes(file);
        String sha256 =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(first));
        assertThat(output)
                .startsWith(sha256 + "  " + file + "\nrumor: saved 1 key, 1 history entry and 0 rollouts of n1");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(offline(0, "restore FILE --dry-run")).contains(sha256, "the file is intact");

        run(0, "set b 2");
        assertThat(run(1, "backup FILE")).contains("it exists", "--force");
        assertThat(run(1, "backup DIR --force")).contains("not a regular file");
        assertThat(run(1, "backup DIR/missing/file")).contains("its directory does not exist");
        assertThat(file).hasBinaryContent(first);
        assertThat(json(run(0, "backup FILE --force --json")).get("keys").asInt())
                .isEqualTo(2);
        assertThat(directory.toFile().list()).containsExactly("keys.backup");
    }

    @Test
    void aBackupOfANodeThatIsOutOfContactSaysSo() throws IOException {
        Rumor other = nodes.start(
                "n2", Map.of("seeds", TestNodes.address(node), "ephemeral", "false", "data-dir", directory + "/n2"));
        await().until(() -> TestNodes.seesCompleteCluster(node, 2));
        other.close();
        await().until(() -> run(0, "backup FILE --force").contains("n1 had been out of contact for"));
        assertThat(offline(0, "restore FILE --dry-run --json")).contains("\"out_of_contact_ms\":", "warning");
    }

    @Test
    void aPrefixIsRestoredAsOrdinaryWrites() throws IOException {
        Files.writeString(directory.resolve("in"), "{\"key\":\"app/flags\",\"value\":\"f\",\"consul_flags\":\"7\"}");
        run(0, "import DIR/in");
        for (String each : new String[] {"app/a 1", "app/same 1", "app/ttl 1 --ttl 1h", "app/up 1 --while-up", "b 1"}) {
            run(0, "set " + each);
        }
        String expires = json(run(0, "get app/ttl --json")).get("expires").asString();
        run(0, "backup FILE");
        for (String each :
                new String[] {"set app/a 2", "set b 2", "set app/new 2", "delete app/flags", "delete app/up"}) {
            run(0, each);
        }

        assertThat(run(0, "restore FILE --prefix app/ --dry-run --show-values")).isEqualTo("""
                - app/a  2
                + app/a  1
                + app/flags  f
                ~ app/ttl  (the same value is written again)
                rumor: keeping 1 key that the backup lacks; --prune deletes such keys
                rumor: skipping 1 key with --while-up or an expired --ttl
                rumor: would restore 3 keys, 1 unchanged
                """);
        assertThat(run(2, "restore FILE --prefix app/")).contains("not a terminal; use --yes");
        assertThat(run(0, "get app/a")).isEqualTo("2");

        assertThat(run(0, "restore FILE --prefix app/ --yes --json"))
                .endsWith("{\"restored\":3,\"pruned\":0,\"unchanged\":1,\"kept\":1,\"skipped\":1}\n");
        assertThat(run(0, "get app/a") + run(0, "get b") + run(0, "get app/new"))
                .isEqualTo("122");
        assertThat(run(0, "export app/flags")).contains("\"consul_flags\":\"7\"");
        assertThat(Instant.parse(
                        json(run(0, "get app/ttl --json")).get("expires").asString()))
                .isBetween(
                        Instant.parse(expires).minusSeconds(1),
                        Instant.parse(expires).plusSeconds(120));
        assertThat(run(0, "history app/a --limit 1")).contains("(unverified)", "restored from the backup of n1 at");

        assertThat(run(0, "restore FILE --prefix app/ --yes --prune --message undo"))
                .contains("pruned 1 key");
        assertThat(run(0, "history app/new --limit 1")).contains("undo", "(deleted)");
        assertThat(run(5, "restore FILE --prefix other/ --yes --prune")).contains("no keys to restore");
    }

    @Test
    void aLoneNodeThatIsHeldAtTheLastReleaseGetsTheMessage() throws IOException {
        node = nodes.start("held", Map.of("max-cluster-version", "0.7")).ready().join();
        run(0, "set a/old 1");
        run(0, "backup FILE");
        run(0, "set a/old 2");
        run(0, "restore FILE --prefix a/ --yes");
        assertThat(run(0, "history a/old --limit 1")).contains("restored from the backup of held at");
    }

    @Test
    void pruningMostKeysNeedsForce() throws IOException {
        run(0, "set a/old 1");
        run(0, "backup FILE");
        run(0, "set a/1 1");
        run(0, "set a/2 1");
        assertThat(run(1, "restore FILE --prefix a/ --yes --prune")).contains("more than half");
        run(0, "restore FILE --prefix a/ --yes --prune --force");
        assertThat(run(0, "list")).hasLineCount(1);
    }

    @Test
    void aCutFileChangesNothing() throws IOException {
        run(0, "set a 1");
        run(0, "backup FILE");
        run(0, "set a 2");
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 1));
        assertThat(run(1, "restore FILE --prefix a --yes")).contains("damaged or incomplete");
        assertThat(offline(1, "restore FILE --data-dir DIR/new")).contains("damaged or incomplete");
        assertThat(run(0, "get a")).isEqualTo("2");
        assertThat(directory.resolve("new")).doesNotExist();
    }

    @Test
    void aRestoreWithoutGrantsPrintsOnlyItsJson() {
        run(0, "set a 1");
        run(0, "backup FILE");
        assertThat(offline(0, "restore FILE --data-dir DIR/new --name first --json"))
                .startsWith("{")
                .hasLineCount(1);
    }

    @Test
    void aNewClusterStartsFromTheFile() throws IOException {
        run(0, "set a 1");
        run(0, "backup FILE");
        assertThat(offline(0, "restore FILE --data-dir DIR/new --dry-run"))
                .contains("would restore 1 key", "revocations after the backup are missing");
        assertThat(directory.resolve("new")).doesNotExist();
        assertThat(offline(0, "restore FILE --data-dir DIR/new --name first --json"))
                .endsWith("\"name\":\"first\",\"skipped\":0,\"aborted\":[],\"statements\":0}\n");
        node = nodes.start("first", Map.of("ephemeral", "false", "data-dir", directory + "/new"));
        assertThat(run(0, "get a")).isEqualTo("1");
    }

    @Test
    void aBackupGoesThroughStandardOutputAndInput() throws IOException {
        run(0, "set a 1");
        ByteArrayOutputStream pipe = new ByteArrayOutputStream();
        output = pipe;
        String saved = run(0, "backup -");
        output = null;
        run(0, "set a 2");

        input = Arrays.copyOf(pipe.toByteArray(), pipe.size() - 1);
        assertThat(run(1, "restore - --prefix a --yes")).contains("standard input is damaged or incomplete");
        assertThat(run(0, "get a")).isEqualTo("2");
        assertThat(offline(1, "restore - --data-dir DIR/it's")).contains("damaged or incomplete");
        assertThat(directory.resolve("it's")).isEmptyDirectory();

        input = pipe.toByteArray();
        assertThat(saved)
                .contains("SHA-256 " + offline(0, "restore - --dry-run").substring(0, 64));
        assertThat(run(2, "restore - --prefix a")).contains("use --yes");
        run(0, "restore - --prefix a --yes");
        assertThat(run(0, "get a")).isEqualTo("1");
        assertThat(offline(0, "restore - --data-dir DIR/it's --name n2"))
                .contains("rumor daemon --name n2 --data-dir '" + directory + "/it'\\''s'")
                .doesNotContain("--cluster");
        node = nodes.start("n2", Map.of("ephemeral", "false", "data-dir", directory + "/it's"));
        assertThat(run(0, "get a")).isEqualTo("1");
    }

    @Test
    void aClosedPipeAndATerminalAreErrors() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (OutputStream unread = Channels.newOutputStream(pipe.sink())) {
            output = unread;
            assertThat(run(1, "backup -")).contains("cannot write to standard output");
        }
        output = null;
        isTerminal = true;
        assertThat(run(2, "backup -")).contains("standard output is a terminal");
        assertThat(offline(2, "restore - --dry-run")).contains("standard input is a terminal");
    }

    @Test
    void wrongOptionsAreNamed() {
        assertThat(offline(2, "restore FILE")).contains("needs --data-dir", "--prefix", "--dry-run");
        assertThat(offline(2, "restore FILE --data-dir DIR --prefix a")).contains("cannot be combined");
        assertThat(offline(2, "restore FILE --data-dir DIR --prune")).contains("--prune needs --prefix");
        assertThat(offline(2, "restore FILE --data-dir DIR --name a/b")).contains("--name", "a/b");
        assertThat(offline(2, "restore FILE --data-dir=")).contains("must be a path");
        assertThat(run(2, "restore FILE --prefix= --prune --yes")).contains("not empty");
        assertThat(run(2, "backup - --json")).contains("--json needs a file");
        assertThat(offline(2, "restore FILE --data-dir -")).contains("must be a path");
        assertThat(offline(1, "restore FILE --dry-run")).contains("does not exist");
        assertThat(offline(1, "restore DIR --dry-run")).contains("is not a regular file");
    }
}
