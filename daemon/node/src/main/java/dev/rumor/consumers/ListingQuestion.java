package dev.rumor.consumers;

import dev.rumor.client.ConsumerStatus;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.questions.ConsumerCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Collects the consumers of some members.
final class ListingQuestion implements Question {

    private final ConsumerCodec.Listing listing;
    private final Set<String> hosts;
    private final Consumer<Map<String, List<ConsumerStatus>>> done;
    private final Map<String, List<ConsumerStatus>> answers = new HashMap<>();

    ListingQuestion(
            ConsumerCodec.Listing listing, Set<String> hosts, Consumer<Map<String, List<ConsumerStatus>>> done) {
        this.listing = listing;
        this.hosts = hosts;
        this.done = done;
    }

    @Override
    public Topic topic() {
        return Topic.CONSUMERS;
    }

    @Override
    public boolean concerns(String member) {
        return hosts.contains(member);
    }

    @Override
    public byte[] content() {
        return ConsumerCodec.encode(listing);
    }

    @Override
    public void answered(Origin member, byte[] answer, long roundTripNanos) {
        ConsumerCodec.decodeStatuses(answer).ifPresent(all -> answers.put(member.name(), all));
    }

    @Override
    public void ended() {
        done.accept(answers);
    }
}
