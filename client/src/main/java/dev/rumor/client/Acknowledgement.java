package dev.rumor.client;

import java.util.List;
import java.util.Optional;

/// The result of a broadcast: the node has stored the records. Their numbers are consecutive.
///
/// @param first the id of the first record
/// @param count the number of records, at least 1
/// @param reached whether the required number of members stored the records within the time limit; if not, the
///     other members receive the records later
/// @param receipts present if `reached` is false, and if the node knows which members have stored the last
///     record
public record Acknowledgement(RecordId first, int count, boolean reached, Optional<Receipts> receipts) {

    /// @param index 0 for the first record
    public RecordId id(int index) {
        return new RecordId(first.origin(), first.number() + index);
    }

    /// Returns this result if the wait is reached.
    ///
    /// @throws RumorException that names the other members. The records are stored, so do not send them again
    public Acknowledgement orThrow() {
        if (reached) {
            return this;
        }
        throw RumorException.waitNotReached(first + " is stored, but "
                + (missing().isEmpty()
                        ? "too few members have confirmed it"
                        : "not yet by " + String.join(", ", missing())));
    }

    /// The names of the active members that have not stored all records, as far as the node knows.
    public List<String> missing() {
        return receipts.map(Receipts::missing).orElse(List.of());
    }
}
