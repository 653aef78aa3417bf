package dev.rumor;

import dev.rumor.http.api.HttpSettings;
import dev.rumor.node.NodeSettings;
import dev.rumor.program.LogLineFormat;
import dev.rumor.program.ProgramSettings;
import dev.rumor.protocol.Settings.WhenFull;
import dev.rumor.settings.ConfigSources;
import dev.rumor.tcp.Address;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The configuration of a [Rumor], with the methods of release 0.1.
///
/// @deprecated use [dev.rumor.node.Config] of the artifact `rumor-node`
@Deprecated(since = "0.2")
@NullMarked
public final class Config {

    public enum LogFormat {
        TEXT,
        JSON
    }

    private final dev.rumor.node.Config config;

    private Config(dev.rumor.node.Config config) {
        this.config = config;
    }

    /// Like [dev.rumor.node.Config#of(Map)], but accepts the settings of all commands, such as `http`.
    public static Config of(Map<String, String> settings) {
        return new Config(ProgramSettings.config(new ConfigSources(ProgramSettings.ALL).addValues(settings)));
    }

    /// A copy with other seeds.
    public Config withSeeds(List<Address> seeds) {
        return new Config(config.with(
                NodeSettings.SEEDS, seeds.stream().map(Address::toClientAddress).toList()));
    }

    dev.rumor.node.Config nodeConfig() {
        return config;
    }

    public String name() {
        return config.name();
    }

    public boolean named() {
        return config.find(NodeSettings.NAME).isPresent();
    }

    public String cluster() {
        return config.get(NodeSettings.CLUSTER);
    }

    public Address listen() {
        return Address.of(config.get(NodeSettings.LISTEN));
    }

    public Optional<Address> advertise() {
        return config.find(NodeSettings.ADVERTISE).map(Address::of);
    }

    public Optional<Address> http() {
        return config.find(HttpSettings.HTTP).map(Address::of);
    }

    public boolean httpReadOnly() {
        return config.get(HttpSettings.READ_ONLY);
    }

    public List<String> httpHosts() {
        return config.get(HttpSettings.HOSTS);
    }

    public List<Address> seeds() {
        return config.get(NodeSettings.SEEDS).stream().map(Address::of).toList();
    }

    public boolean first() {
        return config.get(NodeSettings.FIRST);
    }

    public Duration gossipInterval() {
        return config.get(NodeSettings.GOSSIP_INTERVAL);
    }

    public int fanout() {
        return config.get(NodeSettings.FANOUT);
    }

    public Duration deliveryBudget() {
        return config.get(NodeSettings.DELIVERY_BUDGET);
    }

    public int maxPayload() {
        return config.maxPayload();
    }

    public long retainBytes() {
        return config.get(NodeSettings.RETAIN_BYTES);
    }

    public long retainHard() {
        return config.get(NodeSettings.RETAIN_HARD);
    }

    public Duration retainFor() {
        return config.get(NodeSettings.RETAIN_FOR);
    }

    public WhenFull whenFull() {
        return config.get(NodeSettings.WHEN_FULL);
    }

    public boolean insecure() {
        return config.get(NodeSettings.INSECURE);
    }

    public Optional<Path> dataDir() {
        return config.dataDir();
    }

    public LogFormat logFormat() {
        return config.get(ProgramSettings.LOG_FORMAT) == LogLineFormat.JSON ? LogFormat.JSON : LogFormat.TEXT;
    }
}
