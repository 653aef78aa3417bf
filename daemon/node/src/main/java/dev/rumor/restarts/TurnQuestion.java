package dev.rumor.restarts;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.questions.RestartCodec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Asks some members for their turns.
final class TurnQuestion implements Question {
    private final RestartCodec.Inquiry inquiry;
    private final Consumer<Map<String, Optional<TurnRule.Host>>> done;
    private final Map<String, Optional<TurnRule.Host>> answers = new TreeMap<>();

    /// @param done see [RestartHost#ask]
    TurnQuestion(RestartCodec.Inquiry inquiry, Consumer<Map<String, Optional<TurnRule.Host>>> done) {
        this.inquiry = inquiry;
        this.done = done;
        inquiry.hosts().forEach(host -> answers.put(host, Optional.empty()));
    }

    @Override
    public Topic topic() {
        return Topic.RESTARTS;
    }

    @Override
    public boolean concerns(String member) {
        return answers.containsKey(member);
    }

    @Override
    public byte[] content() {
        return RestartCodec.encode(inquiry);
    }

    @Override
    public void answered(Origin member, byte[] answer, long roundTripNanos) {
        RestartCodec.decodeValue(answer)
                .map(value -> new TurnRule.Host(member.name(), false, Set.copyOf(value.healthy()), value.turns()))
                .ifPresent(host -> answers.replace(host.name(), Optional.of(host)));
    }

    @Override
    public void ended() {
        done.accept(answers);
    }
}
