package dev.rumor.node;

import dev.rumor.client.Health.Keys;
import dev.rumor.host.KeyLimit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Logs once when the keys approach a limit or do not fit into this node, and once when that has ended.
@NullMarked
final class KeyLimitLog {

    private static final int RECOVERED_PERCENT = 70;

    private final Logger log;
    private boolean isNearLimit;
    private boolean isTooSmall;

    KeyLimitLog(Logger log) {
        this.log = log;
    }

    void check(Keys keys) {
        if (isTooSmall == keys.problem().isEmpty()) {
            isTooSmall = !isTooSmall;
            if (isTooSmall) {
                log.warn("{}", keys.problem());
            } else {
                log.info("this node holds the keys of its cluster again");
            }
        }
        KeyLimit limit = KeyLimit.of(keys);
        long percent = limit.percent();
        if (!isNearLimit && !isTooSmall && limit.isNear()) {
            isNearLimit = true;
            log.warn("{}; at this limit, new keys are refused", limit.describe());
        } else if (isNearLimit && !isTooSmall && percent < RECOVERED_PERCENT) {
            isNearLimit = false;
            log.info("the keys use only {} % of their limits again", percent);
        }
    }
}
