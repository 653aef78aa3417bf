package dev.rumor.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitCommandTest {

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
