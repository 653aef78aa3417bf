package dev.rumor.protocol.query;

import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Query;
import dev.rumor.protocol.message.Message.QueryAnswer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Floods a query over the existing links, and returns each answer on the link from which its query came first (Chang,
/// "Echo Algorithms", 1982). This needs no new connection, and works in every topology.
final class QueryRoutes {

    /// Further queries get no answer, so their senders report this member as unknown.
    static final int MAX_QUERIES = 1_024;

    /// Each broadcast that waits for consumers asks a question, so those about consumers have their own limit.
    static final int MAX_CONSUMER_QUERIES = 32_768;

    private static final long OWN = -1;

    private record Source(long link, long nanos, boolean isAboutConsumers) {}

    private final Supplier<List<Long>> links;
    private final BiConsumer<List<Long>, Message> send;
    private final LongSupplier clock;
    private final SequencedMap<Long, Source> sources = new LinkedHashMap<>();
    private int consumerQueries;

    /// @param links those whose peers know these messages
    /// @param clock monotonic nanoseconds
    QueryRoutes(Supplier<List<Long>> links, BiConsumer<List<Long>, Message> send, LongSupplier clock) {
        this.links = links;
        this.send = send;
        this.clock = clock;
    }

    void start(Query query) {
        expire();
        add(query, OWN);
        send.accept(links.get(), query);
    }

    /// Forwards a new query, and returns whether this node has to answer it.
    boolean accept(long link, Query query) {
        expire();
        boolean isFull = isAboutConsumers(query)
                ? consumerQueries >= MAX_CONSUMER_QUERIES
                : sources.size() - consumerQueries >= MAX_QUERIES;
        if (isFull || sources.containsKey(query.id())) {
            return false;
        }
        add(query, link);
        if (query.hopsLeft() > 0) {
            send.accept(
                    links.get().stream().filter(each -> each != link).toList(),
                    new Query(query.id(), query.hopsLeft() - 1, query.topic(), query.content()));
        }
        return true;
    }

    /// Returns whether the answer belongs to the query of another member.
    boolean forward(QueryAnswer answer) {
        Source source = sources.get(answer.id());
        if (source == null || source.link == OWN) {
            return false;
        }
        // After a pause, a member repeats a query that the others have forgotten, and the routes can form a cycle.
        if (answer.hopsLeft() > 0) {
            send.accept(List.of(source.link), answer.afterHop());
        }
        return true;
    }

    private void add(Query query, long link) {
        if (sources.putIfAbsent(query.id(), new Source(link, clock.getAsLong(), isAboutConsumers(query))) == null) {
            consumerQueries += isAboutConsumers(query) ? 1 : 0;
        }
    }

    private static boolean isAboutConsumers(Query query) {
        return query.topic() == Question.Topic.HANDLING.ordinal()
                || query.topic() == Question.Topic.CONSUMERS.ordinal()
                || query.topic() == Question.Topic.JOBS.ordinal()
                || query.topic() == Question.Topic.RESTARTS.ordinal();
    }

    private void expire() {
        long oldest = clock.getAsLong() - MemberQueries.MAX_WAIT.toNanos();
        while (!sources.isEmpty() && sources.firstEntry().getValue().nanos - oldest < 0) {
            consumerQueries -= sources.pollFirstEntry().getValue().isAboutConsumers ? 1 : 0;
        }
    }
}
