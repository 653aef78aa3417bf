package dev.rumor.doctor;

import static dev.rumor.doctor.FindingRulesTest.origin;
import static dev.rumor.doctor.FindingRulesTest.present;
import static dev.rumor.doctor.FindingRulesTest.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding.Severity;
import dev.rumor.host.NodeState;
import dev.rumor.host.ProtocolNode;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.message.Message.DoctorAnswer;
import dev.rumor.protocol.message.Message.DoctorQuery;
import dev.rumor.protocol.message.Message.Overdue;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ExaminationTest {

    private final EmbeddedChannel time = new EmbeddedChannel();
    private final List<DoctorQuery> queries = new ArrayList<>();
    private final List<DoctorReport> reports = new ArrayList<>();

    @Test
    void aChangedAnswerCountsAsNoAnswer() {
        Examination examination = start();
        examination.add(answer("a", 0));
        examination.add(answer("b", 0).withSignature(answer("b", 7).signature()));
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
        Examination examination = start();
        for (int round = 0; round < 2; round++) {
            examination.add(answer("a", 0));
            examination.add(answer("b", 7));
        }

        assertThat(queries)
                .extracting(DoctorQuery::overdue)
                .containsExactly(List.of(), List.of(new Overdue(origin("b"), 7)));
        assertThat(reports).hasSize(1);
    }

    @Test
    void aMemberForwardsEachQueryOnceAndRemembersALimitedNumber() {
        List<List<Long>> receivers = new ArrayList<>();
        long[] now = {0};
        QueryRoutes routes =
                new QueryRoutes(() -> List.of(1L, 2L, 3L), (links, message) -> receivers.add(links), () -> now[0]);
        queries.add(new DoctorQuery(0, 1, List.of()));

        assertThat(routes.accept(2, queries.getLast())).isTrue();
        assertThat(routes.accept(3, queries.getLast())).isFalse();
        routes.forward(answer("b", 0));
        for (int id = 1; id <= QueryRoutes.MAX_QUERIES; id++) {
            assertThat(routes.accept(1, new DoctorQuery(id, 0, List.of()))).isEqualTo(id < QueryRoutes.MAX_QUERIES);
        }
        now[0] = TimeUnit.SECONDS.toNanos(6);
        assertThat(routes.accept(1, new DoctorQuery(-1, 0, List.of()))).isTrue();
        assertThat(receivers).containsExactly(List.of(1L, 3L), List.of(2L));
    }

    private Examination start() {
        time.freezeTime();
        NodeState state = state(List.of(present("a", "0.4.0"), present("b", "0.4.0")), List.of());
        ProtocolNode node = new ProtocolNode(state.settings(), new Random(1));
        node.handle(
                new Event.Started(
                        Optional.of(origin("a")),
                        0,
                        List.of(),
                        0,
                        List.of(present("b", "0.4.0").member()),
                        1),
                0);
        // The signature of a statement is the statement itself.
        Signatures signatures = (Signatures) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Signatures.class},
                (proxy, method, arguments) -> method.getName().equals("key") ? "" : arguments[0].equals(arguments[1]));
        Examination examination = new Examination(
                new Doctor.Host(node, () -> state, (links, message) -> {}, time.eventLoop(), signatures),
                List.of(),
                queries::add,
                reports::add);
        examination.start();
        return examination;
    }

    private DoctorAnswer answer(String name, long overdue) {
        DoctorAnswer answer = new DoctorAnswer(queries.getLast().id(), 1, origin(name), 0, overdue, List.of(), "");
        return answer.withSignature(answer.statement("default", queries.getLast()));
    }
}
