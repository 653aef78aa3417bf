package dev.rumor.protocol.links;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import java.util.List;
import java.util.function.Consumer;

/// Decides which statements of a peer this node believes. The other components see only these statements.
public interface Verifier {

    /// Without security, a node believes everything.
    Verifier NONE = new Verifier() {
        @Override
        public Message verify(Link link, Message message) {
            return message;
        }

        @Override
        public void verify(Link link, Message.Entries message, Consumer<Entry> merge) {
            message.entries().forEach(merge);
        }
    };

    /// Returns the message without the statements about logs that this node does not believe, or null.
    Message verify(Link link, Message message);

    /// The logs that this node ignores in this vector, because it does not know their members.
    default List<Origin> unknownOrigins(Message.Vector vector) {
        return List.of();
    }

    /// Merges the entries that this node believes. Each of them can be needed to verify the next ones.
    void verify(Link link, Message.Entries message, Consumer<Entry> merge);
}
