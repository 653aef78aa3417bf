package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.security.LocalTokens;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

class PortMarksTest {

    private static final int PORT = 7400;

    @TempDir
    private Path directory;

    private Path saveToken(String dataDir) throws IOException {
        Token token = Token.generate("local", Token.Trust.ofKeys(List.of())).withNode("10.0.0.2", PORT);
        return Files.writeString(
                Files.createDirectories(directory.resolve(dataDir)).resolve(Token.LOCAL_FILE), token.encode());
    }

    private static void open(Map<String, String> environment, boolean isSecured) {
        new PortMarks(environment, Optional.empty(), NOPLogger.NOP_LOGGER).portOpened(PORT, isSecured);
    }

    @Test
    void theLastNodeOfAUserDecides() throws IOException {
        Map<String, String> user = Map.of("RUMOR_DATA_DIR", directory.toString());
        Path token = saveToken("default/laptop");
        assertThat(LocalTokens.claim(user, PORT)).isPresent();

        open(user, false);
        assertThat(LocalTokens.claim(user, PORT)).isEmpty();
        assertThat(token).exists();

        open(user, true);
        assertThat(LocalTokens.claim(user, PORT)).isPresent();
    }

    @Test
    void aNodeDoesNotEndTheClaimOfAnotherRoot() throws IOException {
        Map<String, String> both =
                Map.of("STATE_DIRECTORY", directory.resolve("own").toString(), "XDG_STATE_HOME", directory.toString());
        saveToken("rumor/default/n1");

        open(both, false);
        assertThat(LocalTokens.claim(both, PORT)).isPresent();
    }

    @Test
    void aHostWithoutSecurityGetsNoFile() {
        open(Map.of("RUMOR_DATA_DIR", directory.toString()), false);

        assertThat(directory).isEmptyDirectory();
    }
}
