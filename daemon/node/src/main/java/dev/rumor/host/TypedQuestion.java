package dev.rumor.host;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.protocol.query.Question.Topic;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// A question to some members, whose answers have one type.
///
/// @param encoder is called for each round
/// @param decoder an empty result counts as no answer
/// @param receiver gets the name of a member, and its answer
@NullMarked
public record TypedQuestion<A>(
        Topic topic,
        Predicate<String> hosts,
        Supplier<byte[]> encoder,
        Function<byte[], Optional<A>> decoder,
        BiConsumer<String, A> receiver,
        Runnable done)
        implements Question {

    /// Asks these members, which must be present.
    ///
    /// @param done gets the answers by the name of the member. It can run while the node handles an event
    public static <A> void ask(
            MemberQueries queries,
            Topic topic,
            Set<String> hosts,
            byte[] content,
            Function<byte[], Optional<A>> decoder,
            Consumer<Map<String, A>> done) {
        Map<String, A> answers = new TreeMap<>();
        if (hosts.isEmpty()) {
            done.accept(answers);
        } else {
            queries.ask(new TypedQuestion<>(
                    topic, hosts::contains, () -> content, decoder, answers::put, () -> done.accept(answers)));
        }
    }

    @Override
    public boolean concerns(String member) {
        return hosts.test(member);
    }

    @Override
    public byte[] content() {
        return encoder.get();
    }

    @Override
    public void answered(Origin member, byte[] answer, long roundTripNanos) {
        decoder.apply(answer).ifPresent(decoded -> receiver.accept(member.name(), decoded));
    }

    @Override
    public void ended() {
        done.run();
    }
}
