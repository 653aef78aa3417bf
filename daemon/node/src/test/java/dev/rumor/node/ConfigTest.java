package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.Address;
import dev.rumor.protocol.Settings;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigTest {

    private static ConfigSources sources() {
        return new ConfigSources(NodeSettings.ALL);
    }

    /// The defaults of the program and those of the simulator, which uses [Settings#of], must be the same.
    @Test
    void theDefaultsAreThoseOfTheProtocol() {
        NodeConfig config = NodeConfig.of(Map.of("name", "n1"));
        assertThat(config.settings(bound("127.0.0.1")))
                .isEqualTo(Settings.of("n1", "default", List.of("127.0.0.1:4711"), false, Version.TEXT));
        assertThat(config.get(NodeSettings.LISTEN)).isEqualTo(new Address("127.0.0.1", 7400));
    }

    @Test
    void theDefaultNameIsTheHostName() {
        NodeConfig config = NodeConfig.of(Map.of());
        assertThat(config.name()).matches("[A-Za-z0-9._-]{1,64}");
        assertThat(config.find(NodeSettings.NAME)).isEmpty();
        assertThat(config.with(NodeSettings.NAME, "n1").name()).isEqualTo("n1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        name            | a b       | name: must be 1 to 64 of A-Z a-z 0-9 . _ -, not 'a b'
        cluster         | ü         | cluster: must be 1 to 64 of A-Z a-z 0-9 . _ -, not 'ü'
        listen          | 7400      | listen: '7400' has no host: use HOST:PORT, as in localhost:7400
        seeds           | h:1,h:0   | seeds: 'h:0' has port 0: use 1 to 65535
        advertise       | h:70000   | advertise: port 70000 is out of range: use 1 to 65535
        gossip-interval | 9ms       | gossip-interval: must be 10ms to 1h, in ms, s, m, h or d, not '9ms'
        fanout          | 0         | fanout: must be 1 to 64, not '0'
        forget-after    | 0         | forget-after: must be 1s to 3650d, in ms, s, m, h or d, not '0'
        max-payload     | 9MiB      | max-payload: must be 1B to 8MiB, in B, KiB, MiB, GiB or TiB, not '9MiB'
        retain-for      | 999ms     | retain-for: must be 0, or 1s to 3650d, in ms, s, m, h or d, not '999ms'
        when-full       | drop      | when-full: must be majority, refuse or trim, not 'drop'
        data-dir        | ''        | data-dir: must be a directory, not ''
        colour          | red       | unknown setting colour
        fan-out         | 3         | unknown setting fan-out: did you mean fanout?
        http            | h:7500    | unknown setting http
        """)
    void anInvalidSettingIsRefusedWithTheValidValues(String name, String value, String message) {
        assertThatThrownBy(() -> NodeConfig.of(Map.of(name, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    /// The names are part of the path of the data directory.
    @ParameterizedTest
    @CsvSource({"name,.", "name,..", "cluster,.", "cluster,.."})
    void aNameCannotBeARelativeDirectory(String setting, String name) {
        assertThatThrownBy(() -> NodeConfig.of(Map.of(setting, name)))
                .hasMessageStartingWith(setting + ": ")
                .hasMessageContaining("'" + name + "'");
    }

    @Test
    void theHardLimitIsTwiceThePreferredSizeByDefaultAndNeverSmallerThanIt() {
        NodeConfig config = NodeConfig.of(Map.of("retain-bytes", "8MiB"));
        assertThat(config.get(NodeSettings.RETAIN_HARD)).isEqualTo(16 << 20);
        assertThatThrownBy(() -> NodeConfig.of(Map.of("retain-bytes", "8MiB", "retain-hard", "7MiB")))
                .hasMessage("retain-hard: must be retain-bytes (8388608B) to 2TiB, not '7MiB'");
    }

    @Test
    void theProtocolReceivesTheSettings() {
        Settings settings = NodeConfig.of(Map.of("when-full", "trim", "retain-for", "1h", "seeds", "n2"))
                .settings(bound("127.0.0.1"));
        assertThat(settings.retention().whenFull()).isEqualTo(Settings.WhenFull.TRIM);
        assertThat(settings.retention().age()).hasHours(1);
        assertThat(settings.hasSeeds()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        STATE_DIRECTORY=/var/lib/rumor XDG_STATE_HOME=/x | /var/lib/rumor/c/n1
        STATE_DIRECTORY=/var/lib/rumor:/var/lib/other    | /var/lib/rumor/c/n1
        XDG_STATE_HOME=/x HOME=/home/me                  | /x/rumor/c/n1
        XDG_STATE_HOME=relative HOME=/home/me            | /home/me/.local/state/rumor/c/n1
        HOME=/home/me                                    | /home/me/.local/state/rumor/c/n1
        HOME=/home/me RUMOR_DATA_DIR=/data               | /data
        HOME=/home/me RUMOR_DATA_DIR=/data/../d/         | /d
        """)
    void theDefaultDataDirectoryDependsOnTheServiceOrTheUser(String environment, Path directory) {
        Map<String, String> variables = Arrays.stream(environment.split(" "))
                .map(each -> each.split("="))
                .collect(Collectors.toMap(each -> each[0], each -> each[1]));
        Map<Setting<?>, String> options = Map.of(NodeSettings.NAME, "n1", NodeSettings.CLUSTER, "c");
        NodeConfig config = NodeConfig.of(sources().addOptions(options).addEnvironment(variables));
        assertThat(config.dataDir()).hasValue(directory);
    }

    @Test
    void aUserWithoutAHomeDirectoryMustSetTheDataDirectory() {
        Map<String, String> homeless = Map.of("HOME", "");
        assertThatThrownBy(() -> NodeConfig.of(sources().addEnvironment(homeless)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("data-dir")
                .hasMessageContaining("ephemeral");
        ConfigSources ephemeral = sources().addOptions(Map.of(NodeSettings.EPHEMERAL, "true"));
        assertThat(NodeConfig.of(ephemeral.addEnvironment(homeless)).dataDir()).isEmpty();
    }

    @Test
    void oneSourceCannotContainBothADataDirectoryAndEphemeral() {
        assertThat(NodeConfig.of(Map.of("ephemeral", "true")).dataDir()).isEmpty();
        assertThatThrownBy(() -> NodeConfig.of(Map.of("ephemeral", "true", "data-dir", "/d")))
                .hasMessage("data-dir (/d) and ephemeral cannot be combined");
    }

    @Test
    void theSourceWithTheHigherPriorityDecidesBetweenDataDirAndEphemeral() {
        ConfigSources ephemeral = sources().addOptions(Map.of(NodeSettings.EPHEMERAL, "true"));
        assertThat(NodeConfig.of(ephemeral.addEnvironment(Map.of("RUMOR_DATA_DIR", "/data")))
                        .dataDir())
                .isEmpty();
        ConfigSources durable = sources().addOptions(Map.of(NodeSettings.DATA_DIR, "/d"));
        assertThat(NodeConfig.of(durable.addEnvironment(Map.of("RUMOR_EPHEMERAL", "true")))
                        .dataDir())
                .hasValue(Path.of("/d"));
    }

    @Test
    void anAddressThatOtherHostsCanReachRequiresInsecure() {
        assertThatThrownBy(() -> NodeConfig.of(Map.of("listen", "0.0.0.0:7400")))
                .hasMessageContaining("other hosts can reach 0.0.0.0:7400")
                .hasMessageContaining("use --insecure");
        assertThat(NodeConfig.of(Map.of("listen", "0.0.0.0:7400", "insecure", "true"))
                        .get(NodeSettings.LISTEN))
                .hasToString("0.0.0.0:7400");
        assertThat(NodeConfig.of(Map.of("listen", "[::1]:7400")).get(NodeSettings.LISTEN))
                .hasToString("[::1]:7400");
    }

    @Test
    void anAddressWithoutAPortHasTheDefaultPort() {
        NodeConfig config = NodeConfig.of(Map.of("listen", "localhost", "seeds", "n1, ::1, n2:7401"));
        assertThat(config.get(NodeSettings.LISTEN)).hasToString("localhost:7400");
        assertThat(config.get(NodeSettings.SEEDS)).hasToString("[n1:7400, [::1]:7400, n2:7401]");
    }

    @ParameterizedTest
    @CsvSource({
        "rumor.example,rumor.example:4711",
        "rumor.example:7400,rumor.example:7400",
        "127.0.0.0/8,127.0.0.1:4711",
        "127.0.0.9/24:7400,127.0.0.1:7400",
        "[fd00::1%eth0],[fd00::1]:4711",
        "[fe80::1%eth0],[fe80::1%eth0]:4711"
    })
    void anAdvertisedAddressWithoutAPortHasThePortOnWhichTheNodeListens(String advertise, String address) {
        NodeConfig config = NodeConfig.of(Map.of("listen", "127.0.0.1:0", "advertise", advertise));
        assertThat(config.settings(bound("127.0.0.1")).addresses()).containsExactly(address);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/33,is not a network",
        "10.0/8,is not a network",
        "http://h,is not a network",
        "255.0.0.0/8,this host has no usable address in the network 255.0.0.0/8; it has",
        "ff00::/8,127.0.0.1 (lo",
        "127.0.0.0/8:70000,port 70000 is out of range"
    })
    void anAdvertisedNetworkMustContainAnAddressOfThisHost(String network, String problem) {
        assertThatThrownBy(() -> NodeConfig.of(Map.of("advertise", network)))
                .hasMessageStartingWith("advertise: ")
                .hasMessageContaining(problem);
    }

    @Test
    void aNodeAdvertisesTheAddressOnWhichItListens() {
        NodeConfig config = NodeConfig.of(Map.of("listen", "127.0.0.1:0"));
        assertThat(config.settings(bound("127.0.0.1")).addresses()).containsExactly("127.0.0.1:4711");
    }

    @Test
    void aNodeThatListensOnAllAddressesAdvertisesOneOfThemAndTheHostName() throws UnknownHostException {
        NodeConfig config = NodeConfig.of(Map.of("listen", "0.0.0.0:0", "insecure", "true"));
        assertThat(config.settings(bound("0.0.0.0")).addresses())
                .hasSize(2)
                .contains(InetAddress.getLocalHost().getHostName() + ":4711")
                .first()
                .asString()
                .matches("[0-9.]+:4711")
                .doesNotStartWith("0.0.0.0");
    }

    private static InetSocketAddress bound(String host) {
        return new InetSocketAddress(InetAddress.ofLiteral(host), 4711);
    }
}
