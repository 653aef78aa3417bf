package dev.rumor.client.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A secret file gives the same keys in each release. `rumor token` of release 0.7 has printed these keys.
class StoredSecretsTest {

    private static final String SECRET = "AbCdEfGhIjKlMnOpQrStUvWxYz0123456789";
    private static final String KEY = "ztY9yPErTVhUPgERz3zmvRPfegbU83yBlT_qS2E6gKA";
    private static final String KEY_WITH_MARK = "pxGzUu8B0TW4M0b4SbevXJuNRhC5MSVw_0V1VEBLOP8";

    @TempDir
    private Path directory;

    private List<String> keys(String text, Charset encoding) throws IOException {
        return ClusterSecrets.read(Files.writeString(directory.resolve("cluster.secret"), text, encoding))
                .publicKeys();
    }

    @Test
    void lineEndsAndCommentLinesDoNotChangeTheKey() throws IOException {
        assertThat(keys(SECRET + "\n", UTF_8)).containsExactly(KEY);
        assertThat(keys(SECRET + "\r\n", UTF_8)).containsExactly(KEY);
        assertThat(keys("# note\r" + SECRET + "\r", UTF_8)).containsExactly(KEY);
        assertThat(keys("\uFEFF# note\r\n" + SECRET + "\r\n", UTF_8)).containsExactly(KEY);
        assertThat(keys("# für Zürich\n" + SECRET + "\n", ISO_8859_1)).containsExactly(KEY);
    }

    @Test
    void aMarkOrACommentInTheLineOfASecretGivesASecondKey() throws IOException {
        assertThat(keys("\uFEFF" + SECRET + "\r\n", UTF_8)).containsExactly(KEY_WITH_MARK, KEY);
        assertThat(keys(SECRET + "  # production\n", UTF_8))
                .containsExactly("3yb1QyBb0kSJZ5YQv_V9vmQ_XIOwtAagO3UsLxiArW8", KEY);
        assertThat(keys("\uFEFF" + SECRET + "\r\n\uFEFF0123456789zYxWvUtSrQpOnMlKjIhGfEdCbA\r\n", UTF_8))
                .containsExactly(
                        KEY_WITH_MARK,
                        "ZQQ_H0MsTVr0PA1oUbfOOe9RKpoNHfygpIqeo9LK90Q",
                        KEY,
                        "tNDUrowGhL0Q112Dc-kI67_x2utbPt56s-3nocdn9CU");
        assertThat(keys("\uFEFF" + SECRET.substring(0, 31) + " # c\n", UTF_8))
                .containsExactly(
                        "z6fS3EcL9GfA7WwVWEyaC9IiZaiOJJptB7WFg4yDZhw", "UG5DWY8t1RCM9C9l9owMaW-4gol0f4hEAxhM55hC4Bs");
    }

    @Test
    void aSecretCanHaveAnyCharactersInValidUtf8() throws IOException {
        assertThat(keys(SECRET + "ü\n", UTF_8)).containsExactly("FXt89jksNczqEpBbsZxqHs9RH0lquJfcJPC5Mz9sc4o");
        assertThat(keys(SECRET + "\0\1\n", UTF_8)).containsExactly("goQyNnsV-uGNnoKFV-KPpKtef2ou3KUsbFXiKMFnpOE");
        assertThat(keys(SECRET, UTF_16LE)).containsExactly("tT_gkwJ89-EkyzCQAMMD3UK_ZUqHzwQVPWYr7yiBNp0");
    }

    @Test
    void invalidBytesInTheLineOfASecretAreRefused() {
        assertRefused(SECRET + "ü\n", ISO_8859_1);
        assertRefused(SECRET + " # für\n", ISO_8859_1);
        assertRefused("\u0080".repeat(64), ISO_8859_1);
        assertRefused(SECRET + "\r\n", UTF_16);
    }

    private void assertRefused(String text, Charset encoding) {
        assertThatIOException()
                .isThrownBy(() -> keys(text, encoding))
                .withMessageContainingAll("cluster.secret", "line 1", "UTF-8");
    }
}
