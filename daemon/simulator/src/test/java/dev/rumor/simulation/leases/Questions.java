package dev.rumor.simulation.leases;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Sends objects through the real [MemberQueries]. A message contains only the index of its object in a shared list.
final class Questions {

    private final List<Object> contents;
    private final MemberQueries queries;

    Questions(LeaseCluster cluster, EventLoop loop) {
        contents = cluster.contents;
        queries = new MemberQueries(loop);
    }

    private byte[] encode(Object content) {
        contents.add(content);
        return ByteBuffer.allocate(Integer.BYTES).putInt(contents.size() - 1).array();
    }

    private <T> T decode(byte[] bytes, Class<T> type) {
        return type.cast(contents.get(ByteBuffer.wrap(bytes).getInt()));
    }

    void received(long link, Message message) {
        queries.received(link, message);
    }

    <Q> void serve(Question.Topic topic, Class<Q> type, BiConsumer<Q, Consumer<Object>> responder) {
        queries.serve(
                topic, (bytes, reply) -> responder.accept(decode(bytes, type), each -> reply.accept(encode(each))));
    }

    <A> void ask(
            Question.Topic topic,
            Object request,
            Predicate<String> hosts,
            Class<A> type,
            BiConsumer<Origin, A> receiver) {
        byte[] content = encode(request);
        queries.ask(new Question() {
            @Override
            public Topic topic() {
                return topic;
            }

            @Override
            public boolean concerns(String member) {
                return hosts.test(member);
            }

            @Override
            public byte[] content() {
                return content;
            }

            @Override
            public void answered(Origin member, byte[] answer, long roundTripNanos) {
                receiver.accept(member, decode(answer, type));
            }

            @Override
            public void ended() {}
        });
    }
}
