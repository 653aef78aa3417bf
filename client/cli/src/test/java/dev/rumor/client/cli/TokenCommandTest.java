package dev.rumor.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Address;
import dev.rumor.client.cli.common.CredentialOptions;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.LocalTokens;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenCommandTest {

    @TempDir
    private Path directory;

    @Test
    void aTokenIsAddedToTheAccessFileAndKeepsItsIdWhenItIsRenewed() throws IOException {
        String old = ClusterSecrets.generate();
        Path secret = Files.writeString(directory.resolve("secret"), old);
        Path access = Files.writeString(directory.resolve("access"), "ops admin");
        String text = Cli.run(
                        "token", "--as=web", "--allow=read *", "--secret-file=" + secret, "--access-file=" + access)
                .out();
        Path file = Files.writeString(directory.resolve("web.token"), text);
        Token token = Token.read(file);
        assertThat(text).doesNotContain(old);
        assertThat(Files.readAllLines(access)).containsExactly("ops admin", "web read *", "web token " + token.id());

        Files.write(secret, List.of(old, ClusterSecrets.generate()));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(Cli.run("token", "--renew=" + file, "--secret-file=" + secret)
                        .err())
                .contains("only its owner can read " + file, "640");
        assertThat(Cli.run("token", "--renew=" + file, "--secret-file=" + secret)
                        .err())
                .isEmpty();
        assertThat(Token.read(file).id()).isEqualTo(token.id());
        assertThat(Token.read(file).trust().keys()).hasSize(2);
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aSignerNeedsNoClusterAndSurvivesAnEditor() throws IOException {
        String text = Cli.run("token", "--signer").out();
        Path file = Files.writeString(directory.resolve("ci.key"), text);
        String key = Cli.run("token", "--public-key=" + file).out();
        assertThat(key).matches("[\\w-]{43}\n");
        assertThat(text).doesNotContain(key.strip());

        Files.writeString(file, "\uFEFF" + text.replace("\n", " # of CI\r\n"));
        assertThat(Cli.run("token", "--public-key=" + file).out()).isEqualTo(key);
        Files.writeString(file, text.substring(0, text.length() - 5));
        assertThat(Cli.run("token", "--public-key=" + file).err()).contains("is incomplete", "rumor token --signer");
        Files.writeString(file, key);
        assertThat(Cli.run("token", "--public-key=" + file).err()).contains("the line 'key' is missing");
    }

    @Test
    void invalidOptionsAreExplained() {
        assertThat(Cli.run("token", "--signer", "--as=web").err()).contains("--signer excludes --as");
        assertThat(Cli.run("token", "--as=web").err()).contains("use either --secret-file or --tls-ca");
        assertThat(Cli.run("token", "--as=web", "--allow=read").err()).contains("'read' needs a topic");
        assertThat(Cli.run("status", "--client-cert=x").err()).contains("all of --client-cert");
    }

    @Test
    void commandsFindTheLocalTokenAndItsAddress() throws IOException {
        Address node = Address.parse("10.0.0.2");
        Path data = Files.createDirectories(directory.resolve("rumor/default/n1"));
        Token token = Token.generate("local", Token.Trust.ofKeys(List.of())).withNode(node.host(), node.port());
        Files.writeString(data.resolve(Token.LOCAL_FILE), token.encode());
        assertThat(LocalTokens.find(Map.of("XDG_STATE_HOME", directory.toString())))
                .extracting(Token::id)
                .contains(token.id());
        assertThat(new CredentialOptions(Map.of("RUMOR_DATA_DIR", data.toString()))
                        .values()
                        .nodes())
                .containsExactly(node);
    }
}
