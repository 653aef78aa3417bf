package dev.rumor.releases;

import dev.rumor.OneAtATime;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The upgrade from the last release. With `-Dtest.sample=true`, the cluster has three hosts instead of five.
@OneAtATime
@Tag("promises")
class RollingUpgradeIT extends RollingUpgrade {

    @Test
    void aSecuredClusterIsUpgradedUnderLoadWithoutALostWriteALostGrantOrAFalseAbsence() throws IOException {
        startClusterAndWatchAbsences(Boolean.getBoolean("test.sample") ? 3 : HOSTS);
        upgradeWithGrants();
    }
}
