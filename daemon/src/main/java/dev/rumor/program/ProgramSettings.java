package dev.rumor.program;

import dev.rumor.client.Address;
import dev.rumor.client.text.Quantity;
import dev.rumor.consul.ConsulSettings;
import dev.rumor.http.api.HttpSettings;
import dev.rumor.maelstrom.Workload;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.NodeSettings;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.Setting;
import dev.rumor.settings.SettingGroup;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The settings of the program `rumor`, in addition to those of a node in [NodeSettings] and of HTTP in
/// [HttpSettings].
public final class ProgramSettings {

    private static final String SEND_INTERVAL_RANGE = "1ms to 24h, or a number of seconds such as 0.5";
    private static final String DATACENTER_RANGE = "1 to 63 of a-z 0-9 _ -";
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,9}([.][0-9]{1,3})?");

    // --- service files

    public static final SettingGroup SERVICE_FILES = new SettingGroup("Service files");

    public static final Setting<Path> SERVICES_DIR = SERVICE_FILES.add(Setting.of(
            "services-dir",
            "DIR",
            "",
            ProgramSettings::parseDirectory,
            "Directory with JSON or HCL files that define services and checks. The daemon follows their changes."));

    // --- DNS

    public static final SettingGroup DNS_GROUP = new SettingGroup("DNS");

    public static final Setting<Address> DNS = DNS_GROUP.add(Setting.of(
            "dns",
            "[HOST:]PORT",
            "",
            text -> Address.parse(text.replaceFirst("^:?([0-9]+)$", "127.0.0.1:$1"), 8600),
            "Address for DNS over UDP and TCP. The default host is 127.0.0.1, and the default port is 8600. DNS has"
                    + " no tokens: anyone who can reach the address can look up all services and members."));

    public static final Setting<Boolean> DNS_PREFER_ZONE = DNS_GROUP.add(Setting.flag(
            "dns-prefer-zone",
            "Answer with the healthy instances in the zone of this daemon, and with the others only if there are"
                    + " none. Needs --tag zone=NAME."));

    public static final Setting<String> DATACENTER = DNS_GROUP.add(Setting.of(
                    "datacenter",
                    "NAME",
                    DATACENTER_RANGE,
                    ProgramSettings::parseDatacenter,
                    "Name of the datacenter in DNS and in the Consul API. Set the same name on all nodes.")
            .withDefault("dc1"));

    // --- log

    public static final SettingGroup LOG = new SettingGroup("Log");

    public static final Setting<LogLineFormat> LOG_FORMAT = LOG.add(Setting.choice(
            "log-format",
            "FORMAT",
            List.of(LogLineFormat.values()),
            LogLineFormat.TEXT,
            "Format of the log on standard error."));

    // --- rumor cluster

    public static final SettingGroup CLUSTER = new SettingGroup("Cluster in one process");

    public static final Setting<Integer> NODES = CLUSTER.add(Setting.number("nodes", 1, 64, 5, "Number of nodes."));

    public static final Setting<Integer> BASE_PORT = CLUSTER.add(Setting.number(
            "base-port",
            0,
            65_435,
            7400,
            "Port of the first node on 127.0.0.1. The other nodes use the ports after it. The HTTP port of"
                    + " each node is 100 higher. With 0, the system chooses all ports."));

    public static final Setting<Duration> SEND_INTERVAL = CLUSTER.add(Setting.of(
                    "send-interval",
                    "DURATION",
                    SEND_INTERVAL_RANGE,
                    ProgramSettings::parseSendInterval,
                    "Time between two broadcasts.")
            .withComputedDefault("no broadcasts"));

    // --- rumor maelstrom

    public static final SettingGroup MAELSTROM = new SettingGroup("Maelstrom");

    public static final Setting<Workload> WORKLOAD = MAELSTROM.add(
            Setting.choice("workload", "NAME", List.of(Workload.values()), "Answer only requests of this workload.")
                    .withComputedDefault("the workload on Maelstrom's command line, or that of the earlier requests"));

    // --- all settings

    private static final List<SettingGroup> DAEMON_GROUPS = List.of(
            NodeSettings.NETWORK,
            NodeSettings.RECORDS,
            NodeSettings.KEYS,
            HttpSettings.GROUP,
            ConsulSettings.GROUP,
            DNS_GROUP,
            SERVICE_FILES,
            NodeSettings.GOSSIP,
            LOG);

    public static final List<SettingGroup> GROUPS =
            Stream.concat(DAEMON_GROUPS.stream(), Stream.of(CLUSTER, MAELSTROM)).toList();

    /// The settings of `rumor daemon`.
    public static final List<Setting<?>> DAEMON = SettingGroup.join(DAEMON_GROUPS);

    /// The settings of all commands. Each command accepts them in the environment, even if it does not use them.
    public static final List<Setting<?>> ALL = SettingGroup.join(GROUPS);

    private ProgramSettings() {}

    /// The configuration of a daemon.
    ///
    /// @throws IllegalArgumentException with a sentence for the user if a value is invalid
    public static NodeConfig config(ConfigSources sources) {
        NodeConfig config = NodeConfig.of(sources);
        if (!config.isSecured() && config.find(ConsulSettings.LOOPBACK_RIGHTS).isPresent()) {
            throw new IllegalArgumentException("--consul-loopback-rights needs --secret-file or --tls-cert:"
                    + " without security, every client has all rights");
        }
        if (config.get(DNS_PREFER_ZONE) && config.zone().isEmpty()) {
            throw new IllegalArgumentException("--dns-prefer-zone needs the zone of this daemon: add --tag zone=NAME");
        }
        Stream.concat(config.find(HttpSettings.HTTP).stream(), config.find(ConsulSettings.HTTP).stream())
                .filter(address -> !config.isSecured())
                .forEach(address -> config.checkOpenAddress(
                        address, "use --secret-file to encrypt all connections, or use --insecure"));
        return config;
    }

    /// @param settings by name, for example `http`
    public static NodeConfig config(Map<String, String> settings) {
        return config(new ConfigSources(DAEMON).addValues(settings));
    }

    private static Path parseDirectory(String text) {
        if (text.isEmpty()) {
            throw Setting.outOfRange(text, "a directory");
        }
        return Path.of(text).toAbsolutePath().normalize();
    }

    private static String parseDatacenter(String text) {
        if (!text.matches("[\\w-]{1,63}")) {
            throw Setting.outOfRange(text, DATACENTER_RANGE);
        }
        String name = text.toLowerCase(Locale.ROOT);
        if (List.of("service", "node", "addr").contains(name)) {
            throw Setting.outOfRange(text, "a name other than service, node and addr, which are parts of DNS names");
        }
        return name;
    }

    /// Also accepts a number of seconds, because similar programs read one from the variable `SEND_INTERVAL`.
    private static Duration parseSendInterval(String text) {
        Duration interval = SECONDS.matcher(text).matches()
                ? Duration.ofMillis(new BigDecimal(text).movePointRight(3).longValueExact())
                : Quantity.parseDuration(text).orElse(Duration.ZERO);
        if (interval.isZero() || interval.compareTo(Duration.ofDays(1)) > 0) {
            throw Setting.outOfRange(text, SEND_INTERVAL_RANGE);
        }
        return interval;
    }
}
