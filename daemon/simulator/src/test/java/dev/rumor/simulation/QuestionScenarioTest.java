package dev.rumor.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.QueryHost;
import dev.rumor.protocol.query.Question;
import dev.rumor.simulation.network.MessageSize;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs [MemberQueries] beside each simulated node. The contents have the size of a question about 100 keys.
@Tag("simulations")
class QuestionScenarioTest implements SimulationObserver {

    private final Map<SimulatedHost, MemberQueries> queries = new HashMap<>();
    private Simulation simulation;
    private long lastId;

    @Test
    void aThousandMembersInFiveZonesAnswerConcurrentQuestionsWithinTwoSeconds() {
        int hosts = Sample.orFull(200, 1_000);
        start(SimulationOptions.of(hosts, 1)
                .withZones(Zones.of(5, Delay.uniform(Duration.ofMillis(40), Duration.ofMillis(50)))));

        List<Asked> all = List.of(ask(0), ask(hosts / 2), ask(hosts - 1), ask(hosts - 1));
        for (int step = 0; step < 20 && all.stream().anyMatch(each -> each.time == null); step++) {
            simulation.run(Duration.ofMillis(100));
        }

        for (Asked each : all) {
            System.out.println("a question to " + hosts + " members took " + each.time);
            assertThat(each.members).hasSize(hosts);
            assertThat(each.time).isLessThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void theSecondRoundAvoidsALinkThatHasJustFailed() {
        start(SimulationOptions.of(4, 1));
        simulation.partition((from, to) -> from + to != 1, "the first two hosts disconnected");

        Asked asked = ask(0);
        simulation.run(Duration.ofSeconds(3));

        assertThat(asked.members).hasSize(4);
        assertThat(asked.time).isGreaterThan(Duration.ofSeconds(2));
    }

    @Test
    void aSilentMemberIsAwaitedOnlyUntilItIsAbsent() {
        start(SimulationOptions.of(4, 1));
        simulation.host(3).powerOff();

        Asked early = ask(0);
        simulation.run(Duration.ofMinutes(1));
        Asked late = ask(0);
        simulation.run(Duration.ofSeconds(1));

        assertThat(early.time).isEqualTo(MemberQueries.MAX_WAIT);
        assertThat(late.time).isLessThan(Duration.ofSeconds(1));
        assertThat(late.members).hasSize(3).isEqualTo(early.members);
    }

    private void start(SimulationOptions options) {
        simulation = new Simulation(options);
        simulation.start();
        simulation.run(Duration.ofSeconds(1));
        for (int k = 0; k < options.hosts(); k++) {
            MemberQueries member = new MemberQueries(new Host(simulation.host(k)));
            member.serve(Question.Topic.USES, (question, reply) -> reply.accept(new byte[100]));
            queries.put(simulation.host(k), member);
        }
        simulation.observe(this);
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (event instanceof Event.Received(long link, Message message)) {
            queries.get(host).received(link, message);
        }
    }

    private Asked ask(int host) {
        Asked asked = new Asked();
        queries.get(simulation.host(host)).ask(asked);
        return asked;
    }

    private final class Asked implements Question {
        final long start = simulation.now();
        final Set<Origin> members = new HashSet<>();
        Duration time;

        @Override
        public Topic topic() {
            return Topic.USES;
        }

        @Override
        public byte[] content() {
            return new byte[4_000];
        }

        @Override
        public void answered(Origin member, byte[] answer, long roundTripNanos) {
            members.add(member);
        }

        @Override
        public void ended() {
            time = Duration.ofNanos(simulation.now() - start);
        }
    }

    private final class Host implements QueryHost {
        private final SimulatedHost host;

        Host(SimulatedHost host) {
            this.host = host;
        }

        @Override
        public String cluster() {
            return host.settings().cluster();
        }

        @Override
        public Status status() {
            return host.status();
        }

        @Override
        public KnownMembers members() {
            return host.node().knownMembers();
        }

        @Override
        public void send(List<Long> links, Message message) {
            host.connections().stream()
                    .filter(each -> links.contains(each.number()))
                    .forEach(each -> each.send(host, message, MessageSize.of(message)));
        }

        @Override
        public long nanos() {
            return simulation.now();
        }

        @Override
        public Runnable schedule(long delayNanos, Runnable task) {
            AtomicReference<Runnable> due = new AtomicReference<>(task);
            simulation.queue().scheduleAfter(delayNanos, () -> due.get().run());
            return () -> due.set(() -> {});
        }

        @Override
        public long randomId() {
            return ++lastId;
        }

        @Override
        public Signatures signatures() {
            return null;
        }

        @Override
        public String digest(byte[] content) {
            return Integer.toString(Arrays.hashCode(content));
        }
    }
}
