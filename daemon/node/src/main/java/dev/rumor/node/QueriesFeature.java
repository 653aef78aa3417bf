package dev.rumor.node;

import dev.rumor.host.feature.NodeFeature;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.MemberQueries;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Receives the questions and answers of other members, for all features.
@NullMarked
record QueriesFeature(MemberQueries queries) implements NodeFeature {

    @Override
    public void eventHandled(Event event, List<Effect> effects) {
        if (event instanceof Event.Received(long link, Message message)) {
            queries.received(link, message);
        }
    }
}
