package dev.rumor.protocol.query;

import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Content;
import dev.rumor.protocol.message.Message.Query;
import dev.rumor.protocol.message.Message.QueryAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Asks the questions of this member, and answers those of the others. If an answer is missing, a link can have
/// failed, so a second round uses all links.
public final class MemberQueries {

    public static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private static final Duration FIRST_ROUND = Duration.ofSeconds(2);

    public interface Responder {
        /// @param reply must run on the thread of the host. Without a reply, this member counts as silent
        void answer(byte[] question, Consumer<byte[]> reply);
    }

    /// @param subject see [#subject]
    private record Round(Collector collector, String subject, long startNanos, Set<String> answered) {}

    private final QueryHost host;
    private final QueryRoutes routes;
    private final Map<Integer, Responder> responders = new TreeMap<>();
    private final Map<Long, Round> rounds = new TreeMap<>();

    public MemberQueries(QueryHost host) {
        this.host = host;
        this.routes = new QueryRoutes(() -> host.members().links(), host::send, host::nanos);
    }

    public static boolean canAnswer(MemberStatus status) {
        return status.reachability() != Reachability.ABSENT && !status.member().hasStopped();
    }

    public Origin self() {
        return host.members().self();
    }

    public List<MemberStatus> members() {
        return host.status().members();
    }

    public void serve(Question.Topic topic, Responder responder) {
        responders.put(topic.ordinal(), responder);
    }

    /// Also asks this member. The caller limits the number of its open questions.
    public void ask(Question question) {
        Collector collector = new Collector(question);
        collector.awaitAll();
        collector.startRound(false, FIRST_ROUND);
    }

    /// Call this method after the node has handled the message.
    public void received(long link, Message message) {
        if (message instanceof Query query && host.members().isAccepted(link) && routes.accept(link, query)) {
            answer(query, answer -> host.send(List.of(link), answer));
        } else if (message instanceof QueryAnswer answer
                && host.members().isAccepted(link)
                && !routes.forward(answer)) {
            collect(answer);
        }
    }

    private void answer(Query query, Consumer<QueryAnswer> receiver) {
        Responder responder = responders.get(query.topic());
        if (responder != null) {
            responder.answer(query.content().bytes(), content -> receiver.accept(sign(query, content)));
        }
    }

    private QueryAnswer sign(Query query, byte[] content) {
        Origin self = self();
        Signatures signatures = host.signatures();
        String signature = signatures == null
                ? ""
                : signatures.sign(statement(subject(query), self, content)).signature();
        return new QueryAnswer(query.id(), Message.Relayed.MAX_HOPS, self, new Content(content), signature);
    }

    /// A member also signs the query, which a member in between could change.
    private String subject(Query query) {
        return query.id() + " " + query.topic() + " "
                + host.digest(query.content().bytes());
    }

    private String statement(String subject, Origin member, byte[] answer) {
        return "answer " + host.cluster() + " " + subject + " " + member + " " + host.digest(answer);
    }

    /// Ignores an answer that belongs to no open question of this member, or is not authentic.
    public void collect(QueryAnswer answer) {
        Round round = rounds.get(answer.id());
        if (round != null && !round.answered.contains(answer.member().name()) && isAuthentic(answer, round)) {
            round.answered.add(answer.member().name());
            round.collector.add(answer, host.nanos() - round.startNanos);
        }
    }

    private boolean isAuthentic(QueryAnswer answer, Round round) {
        Optional<Member> member = host.members().named(answer.member().name());
        boolean isOwn = answer.member().equals(self());
        Signatures signatures = host.signatures();
        if (!isOwn && member.isEmpty()) {
            return false;
        }
        return signatures == null
                || signatures.isSigned(
                        statement(
                                round.subject, answer.member(), answer.content().bytes()),
                        answer.signature(),
                        isOwn ? signatures.key() : member.orElseThrow().proof().key());
    }

    private final class Collector {
        private final Question question;
        private final long startNanos = host.nanos();
        private final List<Long> ids = new ArrayList<>();
        private final Set<String> awaited = new TreeSet<>();
        private boolean hasIndirectMembers;
        private Runnable cancelTimer = () -> {};

        Collector(Question question) {
            this.question = question;
        }

        void awaitAll() {
            if (question.concerns(self().name())) {
                awaited.add(self().name());
            }
            for (MemberStatus each : members()) {
                if (canAnswer(each) && question.concerns(each.member().name())) {
                    awaited.add(each.member().name());
                    hasIndirectMembers |= each.reachability() == Reachability.INDIRECT;
                }
            }
        }

        /// @param end counts from the start of the first round
        void startRound(boolean hasLostAnswers, Duration end) {
            int hops = hasLostAnswers || hasIndirectMembers ? Message.Relayed.MAX_HOPS : 0;
            Query query = new Query(host.randomId(), hops, question.topic().ordinal(), new Content(question.content()));
            ids.add(query.id());
            rounds.put(query.id(), new Round(this, subject(query), host.nanos(), new TreeSet<>()));
            cancelTimer = host.schedule(startNanos + end.toNanos() - host.nanos(), this::endRound);
            routes.start(query);
            answer(query, MemberQueries.this::collect);
        }

        void add(QueryAnswer answer, long roundTripNanos) {
            question.answered(answer.member(), answer.content().bytes(), roundTripNanos);
            awaited.remove(answer.member().name());
            // A member can be removed during the question, for example because the question revokes it.
            if (awaited.stream().allMatch(this::isRemoved)) {
                awaited.clear();
                endRound();
            }
        }

        private boolean isRemoved(String name) {
            return !name.equals(self().name()) && host.members().named(name).isEmpty();
        }

        private void endRound() {
            cancelTimer.run();
            boolean hasLostAnswers = !awaited.isEmpty();
            if (ids.size() == 1 && question.revise()) {
                rounds.remove(ids.getFirst());
                awaitAll();
            }
            if (ids.size() == 1 && !awaited.isEmpty()) {
                startRound(hasLostAnswers, MAX_WAIT);
            } else {
                ids.forEach(rounds::remove);
                question.ended();
            }
        }
    }
}
