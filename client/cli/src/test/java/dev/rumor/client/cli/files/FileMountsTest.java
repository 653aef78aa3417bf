package dev.rumor.client.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class FileMountsTest extends FileSetScenario {
    private Process container;
    private BufferedReader output;

    /// The container mounts only the file `main/a`, and prints it for each line of input.
    private void startContainer() throws IOException {
        String script = "touch ../inside; mount --bind main/a ../inside && echo ready &&"
                + " while read any; do cat ../inside; echo; done";
        container = new ProcessBuilder("unshare", "--map-root-user", "--mount", "sh", "-c", script)
                .directory(home.toFile())
                .start();
        output = container.inputReader(UTF_8);
        assumeTrue("ready".equals(output.readLine()), "this host does not allow a mount namespace");
    }

    private String inside() throws IOException {
        container.getOutputStream().write('\n');
        container.getOutputStream().flush();
        return output.readLine();
    }

    @AfterEach
    void stopContainer() throws InterruptedException {
        if (container != null) {
            container.destroyForcibly().waitFor();
        }
    }

    @Test
    void aContainerSeesEachChangeAndEachUndo() throws Exception {
        start("400");
        apply("a=first b=1");
        startContainer();
        Object other = inode("main/b");

        apply("a=2 b=2");
        assertThat(inside()).isEqualTo("2");
        assertThat(inode("main/b")).isNotEqualTo(other);
        start("640");
        files.install(contents("a=refused b=2"));
        assertThat(inside()).isEqualTo("refused");
        files.restore(true);
        assertThat(inside()).isEqualTo("2");
        assertThat(mode("main/a")).isEqualTo("400");
        assertThat(log).isEmpty();
    }

    @Test
    void aContainerThatTheReloadHasStartedSeesTheUndo() throws Exception {
        start("");
        apply("a=1");
        files.install(contents("a=refused"));
        startContainer();
        files.restore(true);

        assertThat(inside()).isEqualTo("1");
    }

    @Test
    void aContainerThatHasLostItsFileIsReported() throws Exception {
        start("");
        apply("a=1");
        startContainer();
        run("cp main/a new; mv new main/a");
        apply("a=2");

        assertThat(inside()).isEqualTo("1");
        assertThat(log).singleElement().asString().contains("process " + container.pid(), "restart its container");
    }

    @Test
    void aMountNamesItsFileWithinTheFileSystem() throws IOException {
        table("self", "1 0 8:1 / / rw - ext4 a rw", "2 1 8:2 /@data /my\\040srv rw - btrfs b rw");
        table("7", "8 3 8:2 /@data/a\\040b /etc/a rw - btrfs b rw", "9 3 8:3 /etc/c /etc/c rw - ext4 c rw");
        table("8", "18 13 8:1 /etc/d /etc/d rw - ext4 a rw");
        FileMounts mounts = FileMounts.read(home);

        assertThat(mounts.isMounted(Path.of("/my srv/a b"))).isTrue();
        assertThat(mounts.isMounted(Path.of("/etc/d"))).isTrue();
        assertThat(mounts.isMounted(Path.of("/etc/a"))).isFalse();
        assertThat(mounts.isMounted(Path.of("/etc/c"))).isFalse();
    }

    private void table(String process, String... lines) throws IOException {
        Files.writeString(Files.createDirectory(home.resolve(process)).resolve("mountinfo"), String.join("\n", lines));
    }
}
