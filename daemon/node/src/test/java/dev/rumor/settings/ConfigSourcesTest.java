package dev.rumor.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigSourcesTest {

    private static final Setting<Integer> FANOUT = Setting.number("fanout", 1, 64, 3, "Number of peers.");
    private static final Setting<Integer> NODES = Setting.number("nodes", 1, 64, 5, "Number of nodes.");
    private static final Setting<Long> LIMIT = Setting.size("limit", "1B", "1MiB", "Limit.");

    @TempDir
    private Path directory;

    private final ConfigSources sources = new ConfigSources(List.of(FANOUT, NODES, LIMIT));

    @Test
    void theCommandLineHasPriorityOverTheEnvironmentAndTheEnvironmentOverTheFile() throws IOException {
        Path file = file("fanout=5\nnodes=5\n");
        sources.addOptions(Map.of()).addEnvironment(Map.of("RUMOR_FANOUT", "4")).addFile(file);
        assertThat(sources.get(FANOUT)).isEqualTo(4);
        assertThat(sources.get(NODES)).isEqualTo(5);
        ConfigSources withOption = new ConfigSources(List.of(FANOUT, NODES)).addOptions(Map.of(FANOUT, "2"));
        assertThat(withOption.addEnvironment(Map.of("RUMOR_FANOUT", "4")).get(FANOUT))
                .isEqualTo(2);
    }

    @Test
    void aMissingSettingHasItsDefault() {
        assertThat(sources.get(FANOUT)).isEqualTo(3);
        assertThat(sources.find(FANOUT)).isEmpty();
        assertThat(sources.values()).isEqualTo(Map.of(FANOUT, 3, NODES, 5));
    }

    @Test
    void theErrorForAnInvalidValueNamesTheSource() throws IOException {
        Path file = file("nodes=0\n");
        ConfigSources withAlias = new ConfigSources(List.of(FANOUT, NODES), Map.of(NODES, "START_NODES"))
                .addOptions(Map.of(FANOUT, "0"))
                .addEnvironment(Map.of("START_NODES", "0"))
                .addFile(file);
        assertThatThrownBy(() -> withAlias.get(FANOUT)).hasMessage("--fanout: must be 1 to 64, not '0'");
        assertThatThrownBy(() -> withAlias.get(NODES)).hasMessage("START_NODES: must be 1 to 64, not '0'");
        ConfigSources onlyFile = new ConfigSources(List.of(NODES)).addFile(file);
        assertThatThrownBy(() -> onlyFile.get(NODES)).hasMessage("nodes in " + file + ": must be 1 to 64, not '0'");
    }

    @Test
    void anAliasHasALowerPriorityThanTheVariableOfRumor() {
        ConfigSources withAlias = new ConfigSources(List.of(NODES), Map.of(NODES, "START_NODES"))
                .addEnvironment(Map.of("START_NODES", "7", "RUMOR_NODES", "6"));
        assertThat(withAlias.get(NODES)).isEqualTo(6);
    }

    @Test
    void anUnknownVariableIsRefused() {
        assertThatThrownBy(() -> sources.addEnvironment(Map.of("RUMOR_PORT", "7400")))
                .hasMessageStartingWith("unknown environment variable RUMOR_PORT");
        assertThatThrownBy(() -> sources.addEnvironment(Map.of("RUMOR_FANOUTT", "3")))
                .hasMessage("unknown environment variable RUMOR_FANOUTT: did you mean RUMOR_FANOUT?");
    }

    @Test
    void variablesOfKubernetesAndOfTheClientAreIgnored() {
        sources.addEnvironment(Map.of(
                "RUMOR_NODE", "n:1",
                "RUMOR_PORT", "tcp://10.0.0.1:7400",
                "RUMOR_PORT_7400_TCP_ADDR", "10.0.0.1",
                "RUMOR_SERVICE_HOST", "10.0.0.1",
                "RUMOR_SERVICE_PORT_PEERS", "7400",
                "RUMOR_CLIENT_PORT", "tcp://10.0.0.2:7500",
                "RUMOR_CLIENT_PORT_7500_TCP_PROTO", "tcp",
                "RUMOR_CLIENT_SERVICE_HOST", "10.0.0.2",
                "RUMOR_IMAGE", "registry/rumor"));
        assertThat(sources.get(FANOUT)).isEqualTo(3);
    }

    @Test
    void aFileWithAnErrorIsRefused() throws IOException {
        Path unknown = file("colour=red\n");
        assertThatThrownBy(() -> sources.addFile(unknown)).hasMessage("unknown setting colour in " + unknown);
        Path missing = directory.resolve("missing");
        assertThatThrownBy(() -> sources.addFile(missing)).hasMessage("cannot read " + missing + ": no such file");
        Path binary = Files.write(directory.resolve("binary"), new byte[] {(byte) 0xe9, 0});
        assertThatThrownBy(() -> sources.addFile(binary))
                .hasMessage("cannot read " + binary + ": line 1: the text is not valid UTF-8");
    }

    private Path file(String content) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "rumor", ".properties"), content);
    }
}
