package dev.rumor.host;

import dev.rumor.client.Health;
import dev.rumor.client.text.Quantity;
import org.jspecify.annotations.NullMarked;

/// The limit that the keys of a node reach first.
///
/// @param name with its value, for people
/// @param isCapacity whether the limit belongs to [Health.Keys#limitedBy], and is no setting of this node
@NullMarked
public record KeyLimit(long percent, String name, boolean isCapacity) {

    private static final int WARN_PERCENT = 80;

    public static KeyLimit of(Health.Keys keys) {
        long ofCount = 100 * keys.count() / keys.maxCount();
        long ofBytes = 100 * keys.bytes() / keys.maxBytes();
        long ofMemory = 100 * keys.memory() / keys.capacity();
        if (ofCount >= Math.max(ofBytes, ofMemory)) {
            return new KeyLimit(ofCount, "--max-keys (" + Quantity.number(keys.maxCount()) + ")", false);
        }
        return ofBytes >= ofMemory
                ? new KeyLimit(ofBytes, "--max-keys-bytes (" + Quantity.bytes(keys.maxBytes()) + ")", false)
                : new KeyLimit(
                        ofMemory,
                        "the capacity of " + keys.limitedBy() + " (" + Quantity.bytes(keys.capacity()) + ")",
                        true);
    }

    public boolean isNear() {
        return percent >= WARN_PERCENT;
    }

    public String describe() {
        return "the keys use " + percent + " % of " + name;
    }
}
