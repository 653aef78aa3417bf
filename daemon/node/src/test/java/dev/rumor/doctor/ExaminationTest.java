package dev.rumor.doctor;

import static dev.rumor.doctor.FindingRulesTest.origin;
import static dev.rumor.doctor.FindingRulesTest.present;
import static dev.rumor.doctor.FindingRulesTest.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding.Severity;
import dev.rumor.host.LoopQueryHost;
import dev.rumor.host.NodeState;
import dev.rumor.host.ProtocolNode;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Query;
import dev.rumor.protocol.message.Message.QueryAnswer;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.QueryHost;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.questions.DoctorCodec;
import dev.rumor.wire.questions.DoctorCodec.Overdue;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ExaminationTest {

    private final EmbeddedChannel time = new EmbeddedChannel();
    private final List<Query> queries = new ArrayList<>();
    private final List<DoctorReport> reports = new ArrayList<>();
    private QueryHost host;

    @Test
    void aChangedAnswerCountsAsNoAnswer() {
        MemberQueries members = start();

        QueryAnswer signed = answer(7);
        members.collect(
                new QueryAnswer(signed.id(), 1, signed.member(), answer(0).content(), signed.signature()));
        for (int round = 0; round < 2; round++) {
            time.advanceTimeBy(5, TimeUnit.SECONDS);
            time.runScheduledPendingTasks();
        }

        assertThat(queries).hasSize(2);
        assertThat(reports)
                .singleElement()
                .extracting(DoctorReport::status, DoctorReport::answered)
                .containsExactly(Severity.UNKNOWN, 1);
    }

    @Test
    void aSecondRoundAsksForOverdueRecordsThatThisNodeDoesNotKnow() {
        MemberQueries members = start();
        for (int round = 0; round < 2; round++) {

            members.collect(answer(7));
        }

        assertThat(queries)
                .extracting(query -> DoctorCodec.decodeQuestion(query.content().bytes())
                        .orElseThrow()
                        .overdue())
                .containsExactly(List.of(), List.of(new Overdue(origin("b"), 7)));
        assertThat(reports).hasSize(1);
    }

    private MemberQueries start() {
        time.freezeTime();
        NodeState state = state(List.of(present("a", "0.8.0"), present("b", "0.8.0")), List.of());
        ProtocolNode node = new ProtocolNode(state.settings(), new Random(1));
        node.handle(
                new Event.Started(
                        Optional.of(origin("a")),
                        0,
                        List.of(),
                        0,
                        List.of(present("b", "0.8.0").member()),
                        1),
                0);
        // The signature of a statement is the statement itself.
        Signatures signatures = (Signatures) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Signatures.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "key" -> "";
                    case "sign" -> new Proof("", "", (String) arguments[0]);
                    default -> arguments[0].equals(arguments[1]);
                });
        host = new LoopQueryHost(node, (links, query) -> queries.add((Query) query), time.eventLoop(), signatures);
        MemberQueries members = new MemberQueries(host);
        members.serve(Question.Topic.FINDINGS, (question, reply) -> reply.accept(findings(0)));
        members.ask(new Examination(
                () -> state, List.of(), new AccessComparison(Optional.empty(), Set.of()), reports::add));
        return members;
    }

    private static byte[] findings(long overdue) {
        return DoctorCodec.encodeAnswer(new DoctorCodec.Findings(0, overdue, List.of(), Optional.empty()));
    }

    private QueryAnswer answer(long overdue) {
        Query query = queries.getLast();
        String statement = "answer default " + query.id() + " 0 "
                + host.digest(query.content().bytes()) + " " + origin("b") + " " + host.digest(findings(overdue));
        return new QueryAnswer(query.id(), 1, origin("b"), new Message.Content(findings(overdue)), statement);
    }
}
