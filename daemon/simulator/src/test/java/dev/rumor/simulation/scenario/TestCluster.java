package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.RecordEncoder;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.invariant.InvariantChecker;
import dev.rumor.simulation.invariant.LivenessCheck;
import dev.rumor.simulation.network.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// A simulated cluster for one scenario. It checks the guarantees of the protocol after each event, and
/// remembers the answers to the clients.
final class TestCluster {

    static final Duration SECOND = Duration.ofSeconds(1);

    final Simulation simulation;
    final InvariantChecker checker;

    /// The effects of all nodes, without those that only concern connections, messages and alarms.
    private final List<Effect> effects = new ArrayList<>();

    private final Map<Long, Long> requestedAt = new HashMap<>();
    private final Map<Long, Duration> confirmedAfter = new HashMap<>();

    /// Creates a cluster whose hosts are not running yet.
    TestCluster(SimulationOptions options) {
        simulation = new Simulation(options);
        checker = InvariantChecker.of(simulation);
        simulation.observe(new SimulationObserver() {
            @Override
            public void broadcastRequested(SimulatedHost host, long request, int records) {
                requestedAt.put(request, simulation.now());
            }

            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> caused) {
                caused.forEach(TestCluster.this::add);
            }
        });
    }

    static TestCluster started(SimulationOptions options) {
        TestCluster cluster = new TestCluster(options);
        cluster.simulation.start();
        cluster.run(2);
        return cluster;
    }

    private void add(Effect effect) {
        switch (effect) {
            case Effect.Confirm confirm ->
                confirmedAfter.put(
                        confirm.request(), Duration.ofNanos(simulation.now() - requestedAt.get(confirm.request())));
            case Effect.Acknowledge _,
                    Effect.Reject _,
                    Effect.Complete _,
                    Effect.Warn _,
                    Effect.Skip _,
                    Effect.Trim _ -> effects.add(effect);
            default -> {}
        }
    }

    // --- actions

    void run(int seconds) {
        simulation.run(SECOND.multipliedBy(seconds));
    }

    /// Runs for this time, and returns the messages that the hosts have sent.
    List<Message> sentWithin(int seconds) {
        List<Message> sent = new ArrayList<>();
        simulation.observe(new SimulationObserver() {
            @Override
            public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
                sent.add(message);
            }
        });
        run(seconds);
        return List.copyOf(sent);
    }

    SimulatedHost host(int number) {
        return simulation.host(number);
    }

    /// Blocks all messages between this host and the others, and waits until their connections have ended.
    void isolate(int host) {
        simulation.partition((from, to) -> from != host && to != host, host(host) + " isolated");
        run(20);
    }

    /// Blocks all messages between these two hosts.
    void disconnect(int one, int other) {
        Partition partition = (from, to) -> !(from == one && to == other || from == other && to == one);
        simulation.partition(partition, host(one) + " and " + host(other) + " disconnected");
    }

    /// Broadcasts single records, so that each of them is a run of its own.
    ///
    /// @return the last request
    long broadcastEach(SimulatedHost host, int records, Quorum quorum) {
        long request = 0;
        for (int k = 0; k < records; k++) {
            request = host.broadcast(1, 100, quorum);
            simulation.run(Duration.ofMillis(10));
        }
        return request;
    }

    /// Waits until all hosts are running and have the same records and members.
    void awaitConvergence() {
        LivenessCheck.run(simulation, checker);
    }

    // --- results

    <E extends Effect> List<E> effects(Class<E> type) {
        return effects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /// Returns the time until the quorum had stored the records, or null if the client is still waiting.
    Duration confirmedAfter(long request) {
        return confirmedAfter.get(request);
    }

    /// Returns the time for each broadcast that was confirmed.
    List<Duration> confirmationTimes() {
        return List.copyOf(confirmedAfter.values());
    }

    int broadcasts() {
        return requestedAt.size();
    }

    /// Returns why a request was rejected, or an empty string.
    String rejection(long request) {
        return effects(Effect.Reject.class).stream()
                .filter(reject -> reject.request() == request)
                .map(Effect.Reject::reason)
                .findFirst()
                .orElse("");
    }

    /// Returns the unique numbers of all records on this disk, see [RecordEncoder].
    static Set<Long> records(SimulatedHost host) {
        Set<Long> records = new TreeSet<>();
        for (Origin origin : host.disk().origins()) {
            for (Run run : host.disk().readableRuns(origin)) {
                for (int k = 0; k < run.count(); k++) {
                    records.add(RecordEncoder.firstNumber(run) + k);
                }
            }
        }
        return records;
    }

    /// Returns the number of the newest record that this host has written under its current origin.
    static long lastOwnNumber(SimulatedHost host) {
        return host.disk().storedUpTo(host.disk().origin()).number();
    }

    void assertAllHave(int records) {
        assertThat(simulation.hosts())
                .allSatisfy(host ->
                        assertThat(records(host)).as("records on %s", host).hasSize(records));
    }

    /// Returns the members that any host has removed for this reason.
    Set<Origin> removed(Removal.Reason reason) {
        Set<Origin> removed = new TreeSet<>();
        for (SimulatedHost host : simulation.hosts()) {
            host.disk().entries().stream()
                    .filter(entry -> entry instanceof Removal removal && removal.reason() == reason)
                    .forEach(entry -> removed.add(entry.origin()));
        }
        return removed;
    }

    static List<String> members(SimulatedHost host) {
        return host.status().members().stream()
                .map(Status.MemberStatus::member)
                .map(member -> member.name())
                .toList();
    }
}
