package dev.rumor.node;

import dev.rumor.client.Address;
import dev.rumor.client.ServiceLimits;
import dev.rumor.protocol.Settings.WhenFull;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.services.registry.IpNetwork;
import dev.rumor.settings.Setting;
import dev.rumor.settings.SettingGroup;
import dev.rumor.storage.RestoreMark;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The settings of a node. To add a setting, declare it here and read it from [NodeConfig].
public final class NodeSettings {

    static final int DEFAULT_PORT = Address.DEFAULT_PORT;

    private static final String NAME_RANGE = "1 to 64 of A-Z a-z 0-9 . _ -";

    // --- identity and network

    public static final SettingGroup NETWORK = new SettingGroup("Identity and network");

    public static final Setting<String> NAME = NETWORK.add(Setting.of(
                    "name", "NAME", NAME_RANGE, NodeSettings::parseName, "Name of this node, unique in the cluster.")
            .withComputedDefault("the name stored in the data directory, or the host name if the directory is new"));

    public static final Setting<String> CLUSTER = NETWORK.add(Setting.of(
                    "cluster",
                    "NAME",
                    NAME_RANGE,
                    NodeSettings::parseName,
                    "Name of the cluster. Nodes of different clusters refuse each other.")
            .withDefault("default"));

    public static final Setting<Address> LISTEN = NETWORK.add(Setting.address(
                    "listen", DEFAULT_PORT, "Address for nodes and clients. With port 0, the system chooses a port.")
            .withDefault("127.0.0.1:" + DEFAULT_PORT));

    /// Port 0 stands for the port on which the node listens.
    public static final Setting<Address> ADVERTISE = NETWORK.add(Setting.of(
                    "advertise",
                    "HOST[:PORT]",
                    "",
                    HostAddresses::parseAdvertised,
                    "Address that other nodes use to connect to this node. The host can also be an interface, such as"
                            + " eth1, or a network in CIDR notation.")
            .withComputedDefault("the address of --listen; if that is 0.0.0.0 or ::, the address that leads to the"
                    + " seeds, and the name of this host"));

    public static final Setting<List<Address>> SEEDS = NETWORK.add(Setting.of(
                    "seeds",
                    "HOST[:PORT][,HOST[:PORT]...]",
                    "",
                    NodeSettings::parseSeeds,
                    "Nodes to connect to first. The default port is " + DEFAULT_PORT + ". A host name can have several "
                            + "addresses, and is resolved again before each attempt.")
            .withDefault(""));

    public static final Setting<Boolean> FIRST = NETWORK.add(Setting.flag(
            "first",
            "Start a new cluster without waiting for the --seeds. Otherwise, a new node answers questions about keys"
                    + " only after it has reached its cluster."));

    public static final Setting<String> MERGE_RESTORED = NETWORK.add(Setting.of(
            "merge-restored",
            "NAME",
            "",
            RestoreMark::parseName,
            "Merge a restored cluster with its old hosts, which can undo the restore. The log of a refused node has the"
                    + " name."));

    public static final Setting<Path> SECRET_FILE = NETWORK.add(Setting.of(
            "secret-file",
            "FILE",
            "",
            text -> parsePath(text, "a file"),
            "File with the secret of the cluster, see 'rumor secret'. The node encrypts its connections, and accepts"
                    + " only nodes that have the secret, and clients that have a token."));

    public static final Setting<Path> TLS_CERT = NETWORK.add(file(
            "tls-cert",
            "Certificate of this node in PEM format, with the subject alternative name"
                    + " URI:rumor://CLUSTER/node/NAME. Use it with --tls-key and --tls-ca instead of --secret-file."));

    public static final Setting<Path> TLS_KEY =
            NETWORK.add(file("tls-key", "Private key for --tls-cert in PEM format (PKCS #8, PKCS #1 or SEC1)."));

    public static final Setting<Path> TLS_CA =
            NETWORK.add(file("tls-ca", "Authorities that issue the certificates of nodes and clients, in PEM format."));

    public static final Setting<Path> ACCESS_FILE = NETWORK.add(file(
            "access-file",
            "File with the clients and their rights, see 'rumor token'. Without it, a node that uses security"
                    + " accepts only the token in its data directory."));

    public static final Setting<Boolean> INSECURE = NETWORK.add(Setting.flag(
            "insecure",
            "Allow addresses that other hosts can reach, without encryption and authentication. Anyone who can reach"
                    + " the port can read and broadcast records."));

    public static final Setting<Integer> MAX_CLIENTS = NETWORK.add(Setting.number(
            "max-clients",
            1,
            1_000_000,
            1_024,
            "Maximum number of connections of commands and Java clients. "
                    + "At the limit, a new one replaces an idle one."));

    public static final Setting<Map<String, String>> TAG = NETWORK.add(Setting.<Map<String, String>>of(
                    "tag",
                    "NAME[=VALUE][,...]",
                    "",
                    text -> ServiceLimits.memberTags(Setting.split(text).toList()),
                    "Tags of this member, such as canary or zone=a. All members can see them.")
            .withDefault(""));

    public static final Setting<List<IpNetwork>> CHECK_NETWORKS = NETWORK.add(Setting.<List<IpNetwork>>of(
                    "check-networks",
                    "CIDR[,CIDR...]",
                    "",
                    text -> Setting.split(text).map(IpNetwork::parse).toList(),
                    "Networks to which health checks may connect, in addition to the addresses of this host.")
            .withDefault(""));

    public static final Setting<Boolean> CHECK_SCRIPTS = NETWORK.add(Setting.flag(
            "check-scripts",
            "Run the script checks of the service files, as the user of this process. Requests cannot register"
                    + " scripts."));

    // --- records

    public static final SettingGroup RECORDS = new SettingGroup("Records");

    public static final Setting<Path> DATA_DIR = RECORDS.add(Setting.of(
                    "data-dir",
                    "DIR",
                    "",
                    text -> parsePath(text, "a directory"),
                    "Directory for the records. It is created if it does not exist.")
            .withComputedDefault("CLUSTER/NAME in $STATE_DIRECTORY, $XDG_STATE_HOME/rumor or ~/.local/state/rumor"));

    public static final Setting<Boolean> EPHEMERAL =
            RECORDS.add(Setting.flag("ephemeral", "Keep records only in memory. They are lost when the node stops."));

    public static final Setting<Boolean> TRANSIENT = RECORDS.add(Setting.flag(
            "transient",
            "For a host with a disk that autoscaling may destroy. The node leaves the cluster when it stops. If it"
                    + " vanishes, a majority of the members removes it after three minutes."));

    public static final Setting<Long> MAX_PAYLOAD =
            RECORDS.add(Setting.size("max-payload", "1B", "8MiB", "1MiB", "Largest payload that this node accepts."));

    public static final Setting<Long> RETAIN_BYTES = RECORDS.add(Setting.size(
            "retain-bytes",
            "0B",
            "1TiB",
            "256MiB",
            "Preferred size of the record log. If it is larger, the node deletes the oldest records that all"
                    + " active members have stored. The default is at most half of the heap, or an eighth with"
                    + " --ephemeral."));

    public static final Setting<Long> RETAIN_HARD = RECORDS.add(Setting.size(
                    "retain-hard",
                    "0B",
                    "2TiB",
                    "Maximum size of the record log, including records that some members lack. At least"
                            + " --retain-bytes.")
            .withComputedDefault("twice --retain-bytes"));

    public static final Setting<Duration> RETAIN_FOR = RECORDS.add(Setting.durationOrZero(
            "retain-for",
            "1s",
            "3650d",
            "0",
            "Maximum age of records, or 0 for no limit. Older records are deleted when all active members have"
                    + " stored them."));

    public static final Setting<WhenFull> WHEN_FULL = RECORDS.add(Setting.choice(
            "when-full",
            "CHOICE",
            List.of(WhenFull.values()),
            WhenFull.MAJORITY,
            "What to do when the record log reaches --retain-hard and some members lack the oldest records."
                    + " majority: delete records that a majority of the members has stored, and otherwise refuse"
                    + " broadcasts. refuse: refuse broadcasts. trim: delete the oldest records."));

    // --- keys

    public static final SettingGroup KEYS = new SettingGroup("Keys and values");

    public static final Setting<Integer> MAX_KEYS = KEYS.add(Setting.number(
            "max-keys",
            1,
            100_000_000,
            1_000_000,
            "Maximum number of keys. All nodes keep all keys in memory. Set the same limit on all nodes."));

    public static final Setting<Long> MAX_KEYS_BYTES = KEYS.add(Setting.size(
            "max-keys-bytes",
            "1KiB",
            "1TiB",
            "512MiB",
            "Maximum size of all keys and values, including about 400 bytes for each key."));

    public static final Setting<Long> KEY_CAPACITY = KEYS.add(Setting.size(
                    "key-capacity",
                    "1KiB",
                    "1TiB",
                    "Memory that the keys may use on this node. It limits other members in the same way as a heap.")
            .withComputedDefault("about a third of the heap, or less if the disk is small"));

    public static final Setting<List<String>> IGNORE_CAPACITY_OF = KEYS.add(Setting.<List<String>>of(
                    "ignore-capacity-of",
                    "NAME[,NAME...]",
                    "",
                    text -> Setting.split(text).map(NodeSettings::parseName).toList(),
                    "Accept writes even if these members cannot hold them. Such a member stops serving keys.")
            .withDefault(""));

    public static final Setting<Duration> HIDE_AFTER = KEYS.add(Setting.duration(
            "hide-after",
            "15s",
            "24h",
            "30s",
            "Time until the values that a node has written with --while-up are hidden because no other node can reach"
                    + " it."));

    public static final Setting<Integer> HISTORY_VALUES = KEYS.add(Setting.number(
            "history-values",
            0,
            100,
            10,
            "Number of changes of each key in the history, including the current value. 0 deletes the history."));

    public static final Setting<Long> HISTORY_SIZE = KEYS.add(Setting.size(
                    "history-size",
                    "64KiB",
                    "1GiB",
                    "Size at which the history removes its oldest values. At most a sixteenth of the disk.")
            .withComputedDefault("64MiB; with --ephemeral, at most 1/64 of the heap"));

    public static final Setting<Boolean> LOG_CHANGES = KEYS.add(Setting.flag(
            "log-changes",
            "Log each change of keys, rules, rollouts, access, services and members with its client, but no values."));

    // --- gossip

    public static final SettingGroup GOSSIP = new SettingGroup("Gossip");

    public static final Setting<Duration> GOSSIP_INTERVAL = GOSSIP.add(Setting.duration(
            "gossip-interval",
            "10ms",
            "1h",
            "1s",
            "Time between gossip rounds while the nodes have different records."));

    public static final Setting<Integer> FANOUT = GOSSIP.add(
            Setting.number("fanout", 1, 64, 3, "Number of nodes to compare records with in each gossip round."));

    public static final Setting<Duration> DELIVERY_BUDGET = GOSSIP.add(Setting.durationOrZero(
            "delivery-budget",
            "10ms",
            "1m",
            "0",
            "Time that a record may take to reach all members. With more time, more records share a network"
                    + " message. With 0, each record is sent at once."));

    public static final Setting<Duration> FAILURE_TIMEOUT = GOSSIP.add(Setting.duration(
            "failure-timeout",
            "1s",
            "5m",
            "4s",
            "Time until a host that has lost power is absent everywhere. All times of the failure detector grow with"
                    + " it, so raise it on a slow network."));

    public static final Setting<Duration> FORGET_AFTER = GOSSIP.add(Setting.duration(
            "forget-after",
            "1s",
            "3650d",
            "72h",
            "Time until a member that no other member can reach is removed from the cluster. If it returns later, it"
                    + " joins again and keeps its records. Ephemeral members are removed after one minute."));

    public static final Setting<ClusterVersion> MAX_CLUSTER_VERSION = GOSSIP.add(Setting.of(
                    "max-cluster-version",
                    "VERSION",
                    ClusterVersion.LOWEST + " or higher",
                    NodeSettings::parseVersionLimit,
                    "Keep the cluster version from rising above this one, so that you can still return to that"
                            + " release after an upgrade.")
            .withComputedDefault("the version of this release"));

    public static final List<Setting<?>> ALL = SettingGroup.join(List.of(NETWORK, RECORDS, KEYS, GOSSIP));

    private NodeSettings() {}

    /// A node must not start with a lower limit, because its migration would end the way back that the limit keeps.
    private static ClusterVersion parseVersionLimit(String text) {
        ClusterVersion limit = ClusterVersion.parse(text);
        ClusterVersion lowest = ClusterVersion.LOWEST;
        if (limit.isBefore(lowest)) {
            throw new IllegalArgumentException("this release needs the cluster version " + lowest + " or higher, not "
                    + limit + "; remove the setting. To upgrade one host at a time, first run release " + lowest
                    + " without it on all members");
        }
        return limit;
    }

    private static Setting<Path> file(String name, String description) {
        return Setting.of(name, "FILE", "", text -> parsePath(text, "a file"), description);
    }

    private static String parseName(String text) {
        if (!Origin.isName(text)) {
            throw Setting.outOfRange(text, NAME_RANGE);
        }
        return text;
    }

    private static List<Address> parseSeeds(String text) {
        return Setting.split(text).map(NodeSettings::parseSeed).toList();
    }

    private static Address parseSeed(String text) {
        Address address = Address.parse(text, DEFAULT_PORT);
        if (address.port() == 0) {
            throw new IllegalArgumentException("'" + text + "' has port 0: use 1 to 65535");
        }
        return address;
    }

    private static Path parsePath(String text, String kind) {
        if (text.isEmpty()) {
            throw Setting.outOfRange(text, kind);
        }
        return Path.of(text).toAbsolutePath().normalize();
    }
}
