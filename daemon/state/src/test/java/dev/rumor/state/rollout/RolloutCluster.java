package dev.rumor.state.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.ReplicaEvent;
import dev.rumor.state.TestNode;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Replicas whose records, connections and time a test controls.
@NullMarked
final class RolloutCluster {

    private static final long STEP_MILLIS = 100;

    final List<Host> hosts = new ArrayList<>();
    private final ArrayDeque<Runnable> messages = new ArrayDeque<>();
    private long millis = 1_000_000;

    /// Whether the hosts have noticed the partition.
    private boolean isDetected;

    final class Host extends TestReplicaHost {

        final Origin origin;
        final List<LoggedRecord> log = new ArrayList<>();
        final List<Gate> gates = new ArrayList<>();

        /// Each value of the key `k` that a reader could see.
        final List<String> seen = new ArrayList<>();

        final List<String> conflicts = new ArrayList<>();
        Limits limits = TestNode.LIMITS;

        int maxMesh = Integer.MAX_VALUE;
        Details details = Details.NONE;
        boolean isReading;
        String reader = "program";
        boolean isInMaintenance;
        boolean hasStoppedJob;
        JobRestarts restarts = JobRestarts.NONE;
        private int side;

        private Host(String name) {
            origin = new Origin(name, 1);
            start(new StateMap().snapshot(), limits);
        }

        void crash() {
            begin();
        }

        void restart() {
            stop();
            begin();
        }

        private void begin() {
            start(replica.map().snapshot(), limits);
            occurred(Event.Started.empty(millis));
            receive(this);
            performed(new Effect.Ready(origin));
            hosts.stream().filter(each -> each != this && each.side == side).forEach(this::connect);
        }

        private void connect(Host peer) {
            long link = hosts.indexOf(peer) + 1;
            occurred(new Event.Received(
                    link, new Message.Hello("", 1, peer.origin, 1, 1, true, 0, "0.7.0", ClusterVersion.LOWEST, null)));
            performed(new Effect.Accept(link, peer.origin.name()));
        }

        void receive(Host writer) {
            performed(new Effect.Deliver(writer.origin, 0, writer.log.size()));
        }

        RolloutEngine engine() {
            return replica.rollouts();
        }

        void submit(Preparation preparation) {
            assertThat(preparation).isInstanceOf(Preparation.Ready.class);
            append(((Preparation.Ready) preparation).record());
            receive(this);
        }

        void write(Draft... drafts) {
            submit(replica.prepare(List.of(drafts), Attributes.NONE));
        }

        void check(RolloutHost.Verdict verdict) {
            gates.clear();
            gates.add(Gate.check("check web", verdict, "500", "web", Duration.ofSeconds(1)));
            handle(ReplicaEvent.Signal.GATES_CHANGED);
        }

        String get(String key) {
            KeyEntry staged = engine().staged().find(key);
            return Objects.requireNonNullElse(
                    TestNode.text(staged == null ? replica.map().get(key) : staged), "-");
        }

        private void observe() {
            if (seen.isEmpty() || !seen.getLast().equals(get("k"))) {
                seen.add(get("k"));
            }
        }

        @Override
        public void changed(List<StateEvent> events) {
            observe();
            for (StateEvent event : events) {
                if (event instanceof StateEvent.Conflict conflict
                        && !SystemKeys.contains(conflict.lost().key())) {
                    conflicts.add(TestNode.text(conflict.lost()) + " < " + TestNode.text(conflict.winner()));
                }
            }
        }

        @Override
        public void read(long read, Origin writer, long after, long upTo) {
            hosts.stream()
                    .filter(each -> each.origin.equals(writer))
                    .forEach(each -> recordsRead(read, upTo, each.log.subList((int) after, (int) upTo)));
        }

        @Override
        public void append(StateRecord record) {
            log.add(new LoggedRecord(log.size() + 1, record.timestamp(), record.encode()));
        }

        @Override
        public void send(long link, byte[] message) {
            Host peer = hosts.get((int) link - 1);
            if (peer.side == side) {
                Effect received = new Effect.ReceiveState(hosts.indexOf(this) + 1, new Message.StateSync(message));
                messages.add(() -> peer.performed(received));
            }
        }

        @Override
        public Status status() {
            List<MemberStatus> members = hosts.stream()
                    .map(each -> new MemberStatus(
                            new Member(each.origin, 1, true, 0, false, List.of(), "0.7.0").withDetails(each.details),
                            isDetected && each.side != side ? Reachability.ABSENT : Reachability.CONNECTED))
                    .toList();
            return new Status(origin, true, members, List.of(), 0, 0, ClusterVersion.V0_7, List.of());
        }

        @Override
        public List<Gate> gates(String rollout, List<String> keys, long sinceNanos) {
            return gates;
        }

        @Override
        public Checks checks(Member member, List<String> services) {
            Host host = hosts.stream()
                    .filter(each -> each.origin.equals(member.origin()))
                    .findAny()
                    .orElseThrow();
            List<Gate> checks = host.gates.stream()
                    .filter(each -> !each.isCommand() && (services.isEmpty() || services.contains(each.service())))
                    .toList();
            int passing = (int) checks.stream()
                    .filter(each -> each.verdict() == Verdict.PASSING)
                    .count();
            return new Checks(!checks.isEmpty(), passing, checks.size() - passing, host.isInMaintenance);
        }

        @Override
        public OptionalLong receivedNanos(String key) {
            return isReading ? OptionalLong.of(0) : OptionalLong.empty();
        }

        @Override
        public boolean hasOtherReader(String key, List<String> names) {
            return isReading && !names.contains(reader);
        }

        @Override
        public boolean hasStoppedJob(List<String> keys) {
            return hasStoppedJob;
        }

        @Override
        public JobRestarts restarts() {
            return restarts;
        }

        @Override
        public boolean hasTag(Member member, String tag) {
            return member.name().equals(tag);
        }

        @Override
        public void post(Event event) {}

        @Override
        public void warn(String text) {}

        @Override
        public int maxMesh() {
            return maxMesh;
        }

        @Override
        public long nanos() {
            return millis * 1_000_000;
        }

        @Override
        public long wallMillis() {
            return millis;
        }
    }

    RolloutCluster(String... names) {
        Stream.of(names).forEach(name -> hosts.add(new Host(name)));
        hosts.forEach(Host::restart);
        run(1);
    }

    void run(int seconds) {
        for (long end = millis + seconds * 1_000L; millis < end; millis += STEP_MILLIS) {
            for (Host host : hosts) {
                hosts.stream().filter(each -> each.side == host.side).forEach(host::receive);
                host.finishCommits();
                if (host.replica.alarm() <= host.nanos()) {
                    host.wake();
                }
            }
            while (!messages.isEmpty()) {
                messages.remove().run();
            }
        }
    }

    /// The connections between these hosts and the others lose all messages, but look intact.
    void cut(Host... group) {
        Stream.of(group).forEach(each -> each.side = 1);
    }

    void detect() {
        isDetected = true;
        for (Host host : hosts) {
            hosts.stream()
                    .filter(each -> each.side != host.side)
                    .forEach(each -> host.occurred(new Event.Disconnected(hosts.indexOf(each) + 1)));
        }
    }

    void heal() {
        isDetected = false;
        hosts.forEach(each -> each.side = 0);
        hosts.forEach(host -> hosts.stream().filter(each -> each != host).forEach(host::connect));
        run(15);
    }

    List<String> values(String key) {
        return hosts.stream().map(each -> each.get(key)).toList();
    }
}
