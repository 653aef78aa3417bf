package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The upgrade from the last release. With `-Dtest.sample=true`, the cluster has three hosts instead of five.
@OneAtATime
@Tag("promises")
class RollingUpgradeIT extends RollingUpgrade {

    @Test
    void aSecuredClusterIsUpgradedUnderLoadWithoutALostWriteALostGrantOrAFalseAbsence() throws IOException {
        startClusterAndWatchAbsences(Release.last().version(), Boolean.getBoolean("test.sample") ? 3 : HOSTS);
        Path before = grant(old, hosts.getFirst(), "before");

        Host downgraded = upgradeAllAndDowngradeOne();
        Path during = grant(CURRENT, hosts.getFirst(), "during");
        await("the new grant at the downgraded host")
                .until(() -> cluster.getJson(downgraded, "/v1/tokens")
                        .findValuesAsString("name")
                        .contains("during"));
        completeUpgrade(downgraded);

        assertGrantWorksAt(downgraded, before);
        assertGrantWorksAt(downgraded, during);
    }
}
