package dev.rumor.node;

import dev.rumor.client.Address;
import dev.rumor.host.records.ReadableLogs;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Settings.Gossip;
import dev.rumor.protocol.Settings.Retention;
import dev.rumor.protocol.Settings.Tree;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.security.NodeSecurity;
import dev.rumor.settings.ConfigSources;
import dev.rumor.settings.HttpHosts;
import dev.rumor.settings.Setting;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/// The configuration of one node: a valid value for each setting. [NodeSettings] defines the settings.
public final class NodeConfig {

    private final Map<Setting<?>, Object> values;
    private final String name;
    private final Optional<DefaultDirectory> defaultDirectory;

    /// The settings whose values are not defaults.
    private final Set<Setting<?>> explicit;

    private NodeConfig(
            Map<Setting<?>, Object> values,
            Set<Setting<?>> explicit,
            String name,
            Optional<DefaultDirectory> defaultDirectory) {
        this.defaultDirectory = defaultDirectory;
        this.values = values;
        this.explicit = explicit;
        this.name = name;
    }

    /// See [Config#of].
    public static NodeConfig of(Map<String, String> settings) {
        return of(new ConfigSources(NodeSettings.ALL).addValues(settings));
    }

    /// @param sources may also contain settings that are not defined in [NodeSettings], such as those of HTTP
    /// @throws IllegalArgumentException with a sentence for the user if a value is invalid
    public static NodeConfig of(ConfigSources sources) {
        Map<Setting<?>, Object> values = sources.values();
        values.put(NodeSettings.RETAIN_HARD, retainHard(sources));
        values.remove(NodeSettings.DATA_DIR);
        Optional<Path> directory =
                dataDir(sources, () -> DefaultDirectory.of(sources).path());
        directory.ifPresent(path -> values.put(NodeSettings.DATA_DIR, path));
        Optional<DefaultDirectory> place = directory
                .filter(_ -> sources.find(NodeSettings.DATA_DIR).isEmpty())
                .map(_ -> DefaultDirectory.of(sources));
        String name = place.isPresent()
                ? directory.get().getFileName().toString()
                : sources.find(NodeSettings.NAME).orElseGet(HostName::asNodeName);
        Set<Setting<?>> explicit = new HashSet<>(values.keySet());
        explicit.removeIf(each -> sources.find(each).isEmpty());
        NodeConfig config = new NodeConfig(values, explicit, name, place);
        config.checkSecurity();
        if (!config.isSecured()) {
            config.checkOpenAddress(
                    config.get(NodeSettings.LISTEN), "use --secret-file to encrypt all connections, or use --insecure");
        }
        return config;
    }

    private void checkSecurity() {
        long tlsFiles = Stream.of(NodeSettings.TLS_CERT, NodeSettings.TLS_KEY, NodeSettings.TLS_CA)
                .filter(each -> find(each).isPresent())
                .count();
        if (tlsFiles > 0 && find(NodeSettings.SECRET_FILE).isPresent()) {
            throw new IllegalArgumentException("secret-file cannot be combined with tls-cert, tls-key and tls-ca");
        }
        if (tlsFiles > 0 && tlsFiles < 3) {
            throw new IllegalArgumentException("tls-cert, tls-key and tls-ca must be used together");
        }
        if (!isSecured() && find(NodeSettings.ACCESS_FILE).isPresent()) {
            throw new IllegalArgumentException("access-file needs secret-file or tls-cert");
        }
        certifiedHosts().forEach(HttpHosts::checkForHttps);
    }

    private List<String> certifiedHosts() {
        List<String> hosts = new ArrayList<>(List.of(HttpHosts.ANY_DAEMON));
        if (find(NodeSettings.SECRET_FILE).isPresent()
                && find(HttpHosts.AUTHORITY).orElse(false)) {
            find(HttpHosts.SETTING).ifPresent(hosts::addAll);
        }
        return hosts;
    }

    /// Whether the node has a secret or a certificate.
    public boolean isSecured() {
        return find(NodeSettings.SECRET_FILE).isPresent()
                || find(NodeSettings.TLS_CERT).isPresent();
    }

    /// Only for a node that [is secured][#isSecured].
    NodeSecurity.Options security() {
        Address listen = get(NodeSettings.LISTEN);
        InetSocketAddress resolved = new InetSocketAddress(listen.host(), listen.port());
        List<String> hosts = new ArrayList<>(List.of("localhost", "127.0.0.1", "::1", name));
        find(NodeSettings.ADVERTISE).ifPresent(each -> hosts.add(each.host()));
        if (!resolved.isUnresolved()) {
            List<Address> seeds = isSet(NodeSettings.ADVERTISE) ? List.of() : get(NodeSettings.SEEDS);
            HostAddresses.advertised(listen, resolved, seeds).forEach(each -> hosts.add(each.host()));
        }
        return security(hosts);
    }

    /// Resolves no host name.
    NodeSecurity.Options security(List<String> hosts) {
        NodeSecurity.Mode mode = find(NodeSettings.SECRET_FILE).isPresent()
                ? new NodeSecurity.Secret(get(NodeSettings.SECRET_FILE))
                : new NodeSecurity.Authority(
                        get(NodeSettings.TLS_CERT), get(NodeSettings.TLS_KEY), get(NodeSettings.TLS_CA));
        return new NodeSecurity.Options(
                name,
                get(NodeSettings.CLUSTER),
                mode,
                find(NodeSettings.ACCESS_FILE),
                dataDir(),
                hosts,
                certifiedHosts());
    }

    private static long retainHard(ConfigSources sources) {
        long preferred = sources.get(NodeSettings.RETAIN_BYTES);
        long hard = sources.find(NodeSettings.RETAIN_HARD).orElse(2 * preferred);
        if (hard < preferred) {
            throw sources.outOfRange(NodeSettings.RETAIN_HARD, "retain-bytes (" + preferred + "B) to 2TiB");
        }
        return hard;
    }

    /// The data directory, or empty for an ephemeral node. If one source contains `data-dir` and another one
    /// `ephemeral`, the source with the higher priority decides. So the command line can override a file or the
    /// environment of a container image.
    ///
    /// @param defaultPath the directory if no source contains either of the two
    public static Optional<Path> dataDir(ConfigSources sources, Supplier<Path> defaultPath) {
        Optional<Path> path = sources.find(NodeSettings.DATA_DIR);
        if (!sources.get(NodeSettings.EPHEMERAL)) {
            return path.or(() -> Optional.of(defaultPath.get()));
        }
        int dataDir = sources.sourceIndex(NodeSettings.DATA_DIR);
        int ephemeral = sources.sourceIndex(NodeSettings.EPHEMERAL);
        if (path.isPresent() && dataDir == ephemeral) {
            throw new IllegalArgumentException("data-dir (" + path.get() + ") and ephemeral cannot be combined");
        }
        return dataDir < ephemeral ? path : Optional.empty();
    }

    /// The value of a setting that has a default.
    public <T> T get(Setting<T> setting) {
        return find(setting).orElseThrow(() -> new IllegalArgumentException("no value for " + setting));
    }

    /// The value of a setting, or empty if it has neither a value nor a default.
    @SuppressWarnings("unchecked")
    public <T> Optional<T> find(Setting<T> setting) {
        return Optional.ofNullable((T) values.get(setting));
    }

    /// A copy with another value for this setting.
    public <T> NodeConfig with(Setting<T> setting, T value) {
        Map<Setting<?>, Object> changed = new HashMap<>(values);
        changed.put(setting, value);
        Set<Setting<?>> nowExplicit = new HashSet<>(explicit);
        nowExplicit.add(setting);
        return new NodeConfig(
                changed, nowExplicit, setting == NodeSettings.NAME ? (String) value : name, defaultDirectory);
    }

    boolean isSet(Setting<?> setting) {
        return explicit.contains(setting);
    }

    /// The name in the settings, or else one that is derived from the host name.
    public String name() {
        return name;
    }

    /// The data directory; empty for an ephemeral node.
    public Optional<Path> dataDir() {
        return find(NodeSettings.DATA_DIR);
    }

    /// Empty if the settings name the data directory, or if the node has none.
    Optional<DefaultDirectory> defaultDirectory() {
        return defaultDirectory.filter(_ -> !isSet(NodeSettings.DATA_DIR));
    }

    /// The value of the tag `zone`; empty if this member has none.
    public String zone() {
        return get(NodeSettings.TAG).getOrDefault(Details.ZONE, "");
    }

    public int maxPayload() {
        return Math.toIntExact(get(NodeSettings.MAX_PAYLOAD));
    }

    KeyValues.Options keys() {
        return new KeyValues.Options(
                MachineLimits.keys(this, Runtime.getRuntime().maxMemory()),
                MachineLimits.diskCapacity(this),
                dataDir().isEmpty(),
                get(NodeSettings.HIDE_AFTER),
                mustJoin(),
                get(NodeSettings.TRANSIENT),
                MachineLimits.history(this, Runtime.getRuntime().maxMemory()));
    }

    /// Whether the node needs another one to get the keys of its cluster.
    boolean mustJoin() {
        return !get(NodeSettings.FIRST) && !get(NodeSettings.SEEDS).isEmpty();
    }

    boolean leavesAtStop() {
        return dataDir().isEmpty() || get(NodeSettings.TRANSIENT);
    }

    /// Checks that the node may listen on this address without encryption and authentication.
    ///
    /// @param solution for the error message
    /// @throws IllegalArgumentException with a sentence for the user if other hosts can reach the address and
    ///     `insecure` is not set
    public void checkOpenAddress(Address address, String solution) {
        if (!get(NodeSettings.INSECURE) && HostAddresses.isReachable(address)) {
            throw new IllegalArgumentException(
                    "other hosts can reach " + address + ": " + solution + " to allow this without encryption");
        }
    }

    /// Logs a warning if other hosts can connect to this address.
    public static void warnIfReachable(Address address, Logger log) {
        if (HostAddresses.isReachable(address)) {
            log.warn(
                    "other hosts can connect to {} without encryption or authentication (--insecure); restrict access "
                            + "with a firewall",
                    address);
        }
    }

    /// The settings of the protocol.
    ///
    /// @param bound the address on which the node listens
    Settings settings(InetSocketAddress bound) {
        List<Address> addresses = find(NodeSettings.ADVERTISE)
                .map(each -> List.of(each.port() == 0 ? new Address(each.host(), bound.getPort()) : each))
                .orElseGet(() -> HostAddresses.advertised(get(NodeSettings.LISTEN), bound, get(NodeSettings.SEEDS)));
        return new Settings(
                name,
                get(NodeSettings.CLUSTER),
                addresses.stream().map(Address::toString).toList(),
                !get(NodeSettings.SEEDS).isEmpty(),
                dataDir().isEmpty(),
                new Gossip(get(NodeSettings.GOSSIP_INTERVAL), get(NodeSettings.FANOUT), true),
                Tree.DEFAULT,
                new Retention(
                        get(NodeSettings.RETAIN_BYTES),
                        get(NodeSettings.RETAIN_HARD),
                        get(NodeSettings.RETAIN_FOR),
                        get(NodeSettings.WHEN_FULL),
                        ReadableLogs.KEPT_REMOVALS),
                maxPayload(),
                get(NodeSettings.DELIVERY_BUDGET),
                get(NodeSettings.FORGET_AFTER),
                get(NodeSettings.FAILURE_TIMEOUT),
                List.of(),
                find(NodeSettings.MAX_CLUSTER_VERSION)
                        .map(limit -> limit.asLimitOf(Version.TEXT))
                        .orElse(Version.TEXT));
    }
}
