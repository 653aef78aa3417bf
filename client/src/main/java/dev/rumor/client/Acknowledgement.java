package dev.rumor.client;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The result of a broadcast: the node has stored the records. Their numbers are consecutive.
@NullMarked
public final class Acknowledgement extends ResultValue {

    private final RecordId first;
    private final int count;
    private final boolean reached;
    private final Optional<Receipts> receipts;

    Acknowledgement(RecordId first, int count, boolean reached, Optional<Receipts> receipts) {
        this.first = first;
        this.count = count;
        this.reached = reached;
        this.receipts = receipts;
    }

    /// The id of the first record.
    public RecordId first() {
        return first;
    }

    /// The number of records, at least 1.
    public int count() {
        return count;
    }

    /// Whether the required number of members stored the records within the time limit. If not, the other members
    /// receive the records later.
    public boolean reached() {
        return reached;
    }

    /// Present if [#reached] is false, and if the node knows which members have stored the last record.
    public Optional<Receipts> receipts() {
        return receipts;
    }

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

    @Override
    List<Object> content() {
        return List.of(first, count, reached, receipts);
    }
}
