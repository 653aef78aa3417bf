package dev.rumor.clients;

import dev.rumor.releases.Release;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/// The same scenarios with the clients of the last release, at current daemons.
@Tag("upgrades")
class OldClientOperationsIT extends ClientOperationsIT {

    @Override
    Clients clients(Path directory) {
        return Clients.of(Release.last(), directory.resolve("classes"));
    }
}
