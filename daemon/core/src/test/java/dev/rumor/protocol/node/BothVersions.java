package dev.rumor.protocol.node;

import dev.rumor.protocol.Settings;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the tests of a subclass at the newest cluster version, and at the lowest one.
@ParameterizedClass(name = "cluster version {0}")
@MethodSource("versions")
abstract class BothVersions {

    final ClusterVersion version;

    BothVersions(ClusterVersion version) {
        this.version = version;
    }

    static List<ClusterVersion> versions() {
        return List.of(TestHost.NEWEST, ClusterVersion.LOWEST);
    }

    final Settings settings(String name) {
        return TestHost.settings(name, version);
    }

    final TestHost started(String name) {
        return TestHost.started(settings(name));
    }
}
