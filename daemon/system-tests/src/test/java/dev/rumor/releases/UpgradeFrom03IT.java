package dev.rumor.releases;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Release 0.3 has services, and keeps its keys in other files.
@Tag("upgrades")
class UpgradeFrom03IT extends RollingUpgrade {

    @Test
    void aSecuredClusterOf03WithServicesIsUpgradedOneHostAtATimeUnderLoadAndNoWriteIsLost() throws IOException {
        startClusterWithServices("0.3", HOSTS);
        completeUpgrade(upgradeAllAndDowngradeOne());
    }
}
