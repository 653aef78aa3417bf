package dev.rumor.client.jobs.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.age   | ''                                                  | true
        a.enc   | ''                                                  | true
        a.yaml  | ''                                                  | false
        a.age   | password                                            | true
        a       | -----BEGIN AGE ENCRYPTED FILE-----                  | true
        a.yaml  | a: ENC[AES256_GCM,data:Tr7o,iv:1                    | true
        max.age | 3600                                                | false
        a.md    | It begins with -----BEGIN AGE ENCRYPTED FILE-----   | false
        a.md    | age-encryption.org/v1 is a format                   | false
        a.md    | Values look like ENC[AES256_GCM,data:...,type:str]. | false
        a.yaml  | sops: {version: 3}                                  | false
        """)
    void aDamagedFileIsEncryptedButAMentionIsNot(String name, String text, boolean expected) {
        assertThat(Secrets.isEncrypted(name, text.getBytes(UTF_8))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aMarkAndCrLfDoNotHideAnEncryptedFile(String encoding) throws IOException {
        String text = "-----BEGIN AGE ENCRYPTED FILE-----\nYWdl\n-----END AGE ENCRYPTED FILE-----\n";
        byte[] saved = ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(encoding);
        assertThat(Secrets.isEncrypted("a", saved)).isTrue();
        assertThat(Secrets.masked("a", saved)).isEqualTo(Secrets.masked("a", text.getBytes(UTF_8)));
    }

    @Test
    void aMissingIdentityOrProgramIsNamed(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("identity");
        byte[] value = "age-encryption.org/v1\n".getBytes(UTF_8);
        assertThatThrownBy(() -> new Secrets(file).decrypt("a", value))
                .hasMessageEndingWith(file + ": it does not exist");
        Files.writeString(file, "# AGE-SECRET-KEY-1OLD\nAGE-PLUGIN-TPM-1ABC\n");
        assertThatThrownBy(() -> new Secrets(file).decrypt("a", value)).hasMessageContaining("age-keygen");
        assertThatThrownBy(() -> DecryptionProcess.run(List.of("no-such-sops"), Map.of(), value, Duration.ZERO))
                .hasMessageStartingWith("cannot start the program no-such-sops");
    }
}
