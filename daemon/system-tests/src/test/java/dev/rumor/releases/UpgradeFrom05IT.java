package dev.rumor.releases;

import dev.rumor.OneAtATime;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Release 0.5 has grants, and sends member entries without offering them first.
@OneAtATime
@Tag("upgrades")
class UpgradeFrom05IT extends RollingUpgrade {

    @Test
    void aSecuredClusterOf05IsUpgradedUnderLoadWithoutALostWriteALostGrantOrAFalseAbsence() throws IOException {
        startClusterAndWatchAbsences("0.5", HOSTS);
        upgradeWithGrants();
    }
}
