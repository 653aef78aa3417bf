package dev.rumor.client.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalTokensTest {

    @Test
    void theSecretOfTheServiceClaimsEachPortBeforeTheFirstStart(@TempDir Path directory) throws IOException {
        Path secret = directory.resolve("cluster.secret");
        List<Path> roots = List.of(directory.resolve("home"), directory.resolve("service"));
        assertThat(LocalTokens.claim(roots, secret, 7400)).isEmpty();

        Files.createFile(secret);
        assertThat(LocalTokens.claim(roots, secret, 7400))
                .contains(new LocalTokens.Claim(secret, directory.resolve("home/unsecured-7400")));

        // The operator runs the service without its secret.
        Files.createFile(
                Files.createDirectories(directory.resolve("service/default/n1")).resolve("unsecured-7400"));
        assertThat(LocalTokens.claim(roots, secret, 7400)).isEmpty();
        assertThat(LocalTokens.claim(roots, secret, 7401)).isPresent();
    }
}
