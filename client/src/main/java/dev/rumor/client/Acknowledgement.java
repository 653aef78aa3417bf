package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The result of a broadcast: the node has stored the records. Their numbers are consecutive.
@NullMarked
public final class Acknowledgement extends WrappedResult<Contents.OfAcknowledgement> {

    Acknowledgement(Contents.OfAcknowledgement content) {
        super(content);
    }

    /// The id of the first record.
    public RecordId first() {
        return content.first();
    }

    /// The number of records, at least 1.
    public int count() {
        return content.count();
    }

    /// Whether the required number of members stored the records within the time limit. If not, the other members
    /// receive the records later.
    public boolean reached() {
        return content.reached();
    }

    /// Present if [#reached] is false, and if the node knows which members have stored the last record.
    public Optional<Receipts> receipts() {
        return content.receipts();
    }

    /// @param index 0 for the first record
    public RecordId id(int index) {
        return new RecordId(content.first().origin(), content.first().number() + index);
    }

    /// Returns this result if the wait is reached.
    ///
    /// @throws RumorException that names the other members. The records are stored, so do not send them again
    public Acknowledgement orThrow() {
        if (content.reached()) {
            return this;
        }
        throw RumorException.waitNotReached(content.first() + " is stored, but "
                + (missing().isEmpty()
                        ? "too few members have confirmed it"
                        : "not yet by " + String.join(", ", missing())));
    }

    /// The names of the active members that have not stored all records, as far as the node knows.
    public List<String> missing() {
        return content.receipts().map(Receipts::missing).orElse(List.of());
    }
}
