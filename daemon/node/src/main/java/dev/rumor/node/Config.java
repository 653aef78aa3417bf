package dev.rumor.node;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The configuration of an embedded node: a valid value for each setting of `rumor daemon`.
///
/// ```java
/// Config config = Config.of(Map.of("name", "n1", "listen", "127.0.0.1:0"));
/// ```
@NullMarked
public final class Config {

    final NodeConfig values;

    private Config(NodeConfig values) {
        this.values = values;
    }

    /// Creates a configuration from settings by name. All other settings have the defaults of `rumor daemon`, so
    /// the node stores its records on disk unless `ephemeral` is `true`.
    ///
    /// @throws IllegalArgumentException with a sentence for the user if a setting is unknown or has an invalid
    ///     value
    public static Config of(Map<String, String> settings) {
        return new Config(NodeConfig.of(settings));
    }

    /// The name in the settings, or else one that is derived from the host name.
    public String name() {
        return values.name();
    }

    /// The data directory; empty for an ephemeral node.
    public Optional<Path> dataDir() {
        return values.dataDir();
    }
}
