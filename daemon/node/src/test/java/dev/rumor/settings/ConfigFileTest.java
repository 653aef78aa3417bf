package dev.rumor.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.text.UserText;
import dev.rumor.node.NodeSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Files and variables as users write them.
class ConfigFileTest {

    @TempDir
    private Path directory;

    private final ConfigSources sources = new ConfigSources(NodeSettings.ALL);

    private ConfigSources read(String text) throws IOException {
        return new ConfigSources(NodeSettings.ALL).addFile(Files.writeString(directory.resolve("config"), text));
    }

    private Path dataDir(String text) throws IOException {
        Path path = read("data-dir=" + text).get(NodeSettings.DATA_DIR);
        ConfigSources variable = new ConfigSources(NodeSettings.ALL).addEnvironment(Map.of("RUMOR_DATA_DIR", text));
        assertThat(variable.get(NodeSettings.DATA_DIR)).isEqualTo(path);
        return path;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\uFEFFname=web\r\nseeds=a,b\r\n",
                "\uFEFF# first file\nname=web\n\uFEFF# second file\nseeds=a,b",
                "; one\n// two\n\n  name = web \t\nseeds: a, b,\n",
                "name=web #it's the host\nseeds=\"a, b\"  # two\n",
                "name='web'\nseeds=\"a\", \"b\"\n",
                "\u00A0name\u00A0=\u00A0web\u00A0\nseeds=a,\\\r\n   b"
            })
    void aVariantHasTheValuesOfTheCleanFile(String text) throws IOException {
        assertThat(read(text).values()).isEqualTo(read("name=web\nseeds=a,b\n").values());
    }

    @Test
    void aPathCanHaveQuotesACommentAndATilde() throws IOException {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        assertThat(dataDir("~/rumor")).isEqualTo(Path.of(home, "rumor"));
        assertThat(dataDir("'~/big disk' #new\r")).isEqualTo(Path.of(home, "big disk"));
        assertThat(dataDir(directory + "/data # big disk")).isEqualTo(directory.resolve("data"));
        assertThat(dataDir("\"" + directory + "/a # b\"")).isEqualTo(directory.resolve("a # b"));
        assertThat(dataDir(directory + "/disk #2/~")).isEqualTo(directory.resolve("disk #2/~"));
    }

    @Test
    void aDirectoryOfAnEarlierReleaseRemainsInUse() throws IOException {
        Path old = Files.createDirectory(directory.resolve("data # big disk"));
        Files.createDirectory(directory.resolve("data"));
        assertThat(dataDir(old + " ")).isEqualTo(old);
        assertThat(dataDir(old + "/n1")).isEqualTo(old.resolve("n1"));
        Path invisible = Files.createDirectory(directory.resolve("data "));
        assertThat(UserText.path(invisible.toString())).isEqualTo(invisible);
    }

    @Test
    void anOptionHasNoComment() {
        Path path = directory.resolve("a # b");
        sources.addOptions(Map.of(NodeSettings.DATA_DIR, path.toString()));
        assertThat(sources.get(NodeSettings.DATA_DIR)).isEqualTo(path);
    }

    @Test
    void theErrorNamesTheEncoding() throws IOException {
        Path file = Files.writeString(directory.resolve("config"), "name=web", StandardCharsets.UTF_16);
        assertThatThrownBy(() -> sources.addFile(file))
                .hasMessageEndingWith(file + ": line 1: the text is not valid UTF-8");
    }
}
