package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of `emergency.md` and `access.md` against a job.
@NullMarked
@Tag("jobs")
class RunbooksIT {

    private static final String RELOAD = " && systemctl reload rumor-apply";

    /// The commands that prepare each shell.
    private String profile = "";

    @Test
    void anEmergencyChangeReachesTheJobWithTheDocumentedCredentials(@TempDir Path home) throws IOException {
        try (SignedHost signed = new SignedHost(home)) {
            signed.prepare();
            signed.trust("ci.key", "ops.key");
            signed.startJob();
            signed.awaitJob();
            String bad = signed.deploy("bad", "ci.key");
            List<DocumentationPage.Block> blocks = DocumentationPage.read("docs/guides/emergency.md")
                    .blocks("sh")
                    .toList();
            assertThat(blocks).hasSize(4);

            run(signed, blocks.get(0).text());
            run(signed, blocks.get(1).text().replace("5c1f03ab52", bad));
            assertThat(signed.host.read("live/timeout")).isEqualTo("30s");
            run(signed, blocks.get(2).text());
            assertThat(signed.host.read("live/timeout")).isEqualTo("120s");
            assertThat(run(signed, blocks.get(3).text())).containsPattern("web .*incident 7");

            signed.deploy("60s", "ci.key");
            assertThat(signed.host.read("live/timeout")).isEqualTo("60s");
        }
    }

    @Test
    void aNewHostNeedsOnlyTheRotatedCredentials(@TempDir Path home) throws IOException {
        Stream.of("age-keygen", "sops").forEach(ExternalTool::required);
        try (SignedHost signed = new SignedHost(home)) {
            JobHost host = signed.host;
            prepareSecret(signed);
            host.rumor("access", "grant", "purger", "--allow=read cache.*");
            signed.trust("ci.key", "ops.key");
            signed.startJob();
            signed.awaitJob();

            for (DocumentationPage.Block each : DocumentationPage.read("docs/guides/access.md")
                    .blocks("sh", "toml")
                    .toList()) {
                follow(signed, each);
                assertThat(host.read("live/secrets.yaml")).as(each.text()).contains("s3cret");
            }

            assertThat(host.read("etc/web.identity")).isEqualTo(host.read("web-2.identity"));
            assertThat(host.read("jobs/web.toml")).doesNotContain(signed.publicKey("ci.key"));
            assertThat(host.rumor("access", "list")).containsPattern("ci +\\w+ +revoked");
            Path job = host.write("new.toml", host.read("jobs/web.toml").replace(host.path("live"), host.path("new")));
            run(signed, "rumor apply --once " + job);
            assertThat(host.read("new/secrets.yaml")).contains("s3cret");
            host.awaitNoFinding();
        }
    }

    private void prepareSecret(SignedHost signed) throws IOException {
        signed.host.write("secrets.yaml", "password: s3cret\n");
        Files.createDirectories(signed.host.home.resolve("config/base"));
        run(signed, """
            age-keygen -o web.identity
            sops encrypt --age "$(age-keygen -y web.identity)" secrets.yaml > config/base/secrets.yaml
            install -D -m 600 web.identity etc/web.identity
            """);
        signed.prepare();
        signed.configure("identity = \"" + signed.host.path("etc/web.identity") + "\"");
    }

    private void follow(SignedHost signed, DocumentationPage.Block block) throws IOException {
        String text = block.text();
        if (block.language().equals("toml")) {
            signed.configure(text.replace("PUBLIC-KEY-OF-CI", signed.publicKey("ci.key"))
                    .replace("PUBLIC-KEY-OF-OPS", signed.publicKey("ops.key"))
                    .replace("NEW-PUBLIC-KEY", signed.publicKey("ci-2.key")));
        } else {
            // Only the admin may shorten the soak time.
            run(
                    signed,
                    text.replace(RELOAD, "")
                            .replace("/etc/rumor/", "etc/")
                            .replace("ci-2.key --wait", "ci-2.key --soak 1s --wait"));
        }
        if (block.language().equals("toml") || text.contains(RELOAD)) {
            signed.reload();
        }
    }

    /// Each command must succeed. Returns their output.
    private String run(SignedHost signed, String commands) {
        String start = """
            set -e; exec 2>&1; export RUMOR_NODE=%s RUMOR_JAVA_OPTS=-XX:TieredStopAtLevel=1
            rumor() { '%s' "$@"; }
            """.formatted(signed.daemon.address(), Program.LAUNCHER);
        try (Program shell = Program.start(signed.host.home, "bash", "-c", start + profile + commands)) {
            int code = shell.exitCode();
            String output = String.join("\n", shell.outputLines());
            assertThat(code).as("%s%s", commands, output).isZero();
            profile += commands.contains("export ") ? commands : "";
            return output;
        }
    }
}
