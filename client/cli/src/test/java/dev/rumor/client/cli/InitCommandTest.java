package dev.rumor.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitCommandTest {

    @Test
    void addsAClientOnlyOnce(@TempDir Path directory) throws IOException {
        Path access = Files.writeString(directory.resolve("access"), "\uFEFFops admin\r\nweb get *");
        Path token = directory.resolve("web.token");
        for (int run = 0; run < 2; run++) {
            Cli.run("init", directory.toString(), "--as=web", "--allow=register web", "--bearer-file=" + token);
            Cli.run("init", directory.toString(), "--as=ops", "--allow=admin");
        }
        assertThat(access)
                .content()
                .hasLineCount(4)
                .contains("web get *\nweb register web\nweb token ", Token.bearerHash(Files.readString(token)));
    }

    @Test
    void createsAPrivateTokenForTheSecretOnlyOnce(@TempDir Path home) throws IOException {
        Path directory = home.resolve("ops");
        Path file = home.resolve("ops.token");
        String[] command = {"init", directory.toString(), "--as=ops", "--allow=admin", "--token-file=" + file};

        assertThat(Cli.run(command).out()).hasLineCount(3);
        assertThat(Cli.run(command)).isEqualTo(new Cli.Result(0, "", ""));

        Token token = Token.read(file);
        assertThat(token.trust().keys())
                .isEqualTo(
                        ClusterSecrets.read(directory.resolve("cluster.secret")).publicKeys());
        assertThat(directory.resolve("access")).content().endsWith("ops admin\nops token " + token.id() + "\n");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void refusesATokenInTheDirectoryOfTheDaemons(@TempDir Path directory) {
        assertThat(Cli.run("init", directory + "/.", "--as=ops", "--token-file=" + directory.resolve("t"))
                        .err())
                .contains("--token-file must be outside");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void refusesAnIncompleteClient(@TempDir Path directory) {
        for (String option : new String[] {"--as=web", "--allow=admin", "--bearer-file=" + directory.resolve("t")}) {
            assertThat(Cli.run("init", directory.toString(), option).err()).contains("use --as together with");
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void createsPrivateFilesOnlyOnce(@TempDir Path directory) throws IOException {
        Path token = directory.resolve("metrics.token");
        Path secretFile = directory.resolve("new/cluster.secret");
        String[] command = {"init", directory.resolve("new").toString(), "--metrics-token", token.toString()};
        assertThat(Cli.run(command).out()).hasLineCount(3);
        String secret = Files.readString(secretFile);

        assertThat(Cli.run(command)).isEqualTo(new Cli.Result(0, "", ""));
        assertThat(secretFile).hasContent(secret);
        assertThat(Files.getPosixFilePermissions(secretFile)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(directory.resolve("new/access"))
                .content()
                .containsOnlyOnce("prometheus token")
                .contains(Token.bearerHash(Files.readString(token)));
    }
}
