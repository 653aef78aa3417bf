package dev.rumor.services.checks;

import dev.rumor.api.ServiceMemory;
import org.slf4j.Logger;

/// Announces that this member has stored checks for which it lacks the memory. All members treat them as critical.
public final class CheckSuspension {

    private final OwnHealth health;
    private final CheckRunner runner;
    private final Logger log;
    private boolean isActive;

    public CheckSuspension(OwnHealth health, CheckRunner runner, Logger log) {
        this.health = health;
        this.runner = runner;
        this.log = log;
    }

    public void update(boolean hasSuspendedChecks) {
        if (isActive == hasSuspendedChecks) {
            return;
        }
        isActive = hasSuspendedChecks;
        health.setSuspended(isActive);
        if (isActive) {
            runner.compareAll(); // from now on, only the announced results count
            log.warn(
                    "some checks do not run, and are critical: {}",
                    ServiceMemory.describeExcess(ServiceMemory.MAX_RUNNING));
        }
    }
}
