package dev.rumor.node;

import dev.rumor.client.Health.Keys;
import dev.rumor.client.text.Quantity;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Logs once when the keys approach a limit or do not fit into this node, and once when that has ended.
@NullMarked
final class KeyLimitLog {

    private static final int WARN_PERCENT = 80;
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
        long ofCount = 100 * keys.count() / keys.maxCount();
        long ofBytes = 100 * keys.bytes() / keys.maxBytes();
        long ofMemory = 100 * keys.memory() / keys.capacity();
        long percent = Math.max(ofCount, Math.max(ofBytes, ofMemory));
        if (!isNearLimit && !isTooSmall && percent >= WARN_PERCENT) {
            isNearLimit = true;
            String limit = percent == ofCount
                    ? "--max-keys (" + Quantity.number(keys.maxCount()) + ")"
                    : percent == ofBytes
                            ? "--max-keys-bytes (" + Quantity.bytes(keys.maxBytes()) + ")"
                            : "the capacity of " + keys.limitedBy() + " (" + Quantity.bytes(keys.capacity()) + ")";
            log.warn("the keys use {} % of {}; at this limit, new keys are refused", percent, limit);
        } else if (isNearLimit && !isTooSmall && percent < RECOVERED_PERCENT) {
            isNearLimit = false;
            log.info("the keys use only {} % of their limits again", percent);
        }
    }
}
