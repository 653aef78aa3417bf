package dev.rumor.client.wire;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Calls a listener when the node of a reader loses the contact with its cluster, and when it regains it.
@NullMarked
public final class ContactChanges {

    private volatile @Nullable Consumer<Optional<Duration>> listener;
    private boolean wasOutOfContact;

    public void setListener(Consumer<Optional<Duration>> newListener) {
        listener = newListener;
    }

    /// One thread calls this method at a time.
    ///
    /// @param outOfContact empty while the node has contact
    public void update(Optional<Duration> outOfContact) {
        Consumer<Optional<Duration>> current = listener;
        if (current != null && wasOutOfContact != outOfContact.isPresent()) {
            wasOutOfContact = outOfContact.isPresent();
            current.accept(outOfContact);
        }
    }
}
