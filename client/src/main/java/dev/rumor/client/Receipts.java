package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Which active members have stored a record, as far as the node knows.
@NullMarked
public final class Receipts extends ResultValue {

    private final int stored;
    private final int active;
    private final List<String> missing;

    Receipts(int stored, int active, List<String> missing) {
        this.stored = stored;
        this.active = active;
        this.missing = missing;
    }

    /// The number of active members that have stored the record.
    public int stored() {
        return stored;
    }

    /// The number of all active members.
    public int active() {
        return active;
    }

    /// The names of the active members that have not stored the record; in a large cluster, only the first 1,000.
    public List<String> missing() {
        return missing;
    }

    /// Whether all active members have stored the record.
    public boolean isComplete() {
        return stored >= active;
    }

    @Override
    List<Object> content() {
        return List.of(stored, active, missing);
    }
}
