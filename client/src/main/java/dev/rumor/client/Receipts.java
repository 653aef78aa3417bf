package dev.rumor.client;

import java.util.List;

/// Which active members have stored a record, as far as the node knows.
///
/// @param stored the number of active members that have stored the record
/// @param active the number of all active members
/// @param missing the names of the active members that have not stored the record; in a large cluster, only the
///     first 1,000
public record Receipts(int stored, int active, List<String> missing) {

    /// Whether all active members have stored the record.
    public boolean isComplete() {
        return stored >= active;
    }
}
