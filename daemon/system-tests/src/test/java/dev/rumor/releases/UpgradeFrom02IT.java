package dev.rumor.releases;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Release 0.2 knows no cluster version, and may forget a deletion at once.
@Tag("upgrades")
class UpgradeFrom02IT extends RollingUpgrade {

    @Test
    void aSecuredClusterOf02IsUpgradedOneHostAtATimeUnderLoadAndNoWriteIsLost() throws IOException {
        startCluster("0.2", HOSTS);
        hostsOf02.addAll(hosts);

        completeUpgrade(upgradeAllAndDowngradeOne());
    }
}
