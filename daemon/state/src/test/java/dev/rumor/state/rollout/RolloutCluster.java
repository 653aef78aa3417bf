package dev.rumor.state.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.Replica;
import dev.rumor.state.TestNode;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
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

    final class Host implements Replica.Host, RolloutHost {

        final Origin origin;
        final List<LoggedRecord> log = new ArrayList<>();
        final List<Gate> gates = new ArrayList<>();

        /// Each value of the key `k` that a reader could see.
        final List<String> seen = new ArrayList<>();

        final List<String> conflicts = new ArrayList<>();
        Limits limits = TestNode.LIMITS;
        byte[] disk = new byte[0];
        boolean isDiskFull;
        boolean isDiskHanging;
        final ArrayDeque<Runnable> saves = new ArrayDeque<>();
        private boolean isDiskComplete;
        Replica replica;
        private int side;

        private Host(String name) {
            origin = new Origin(name, 1);
            replica = new Replica(this, new StateMap(), limits, Duration.ofSeconds(30));
        }

        private void finishSaves() {
            while (!isDiskHanging && !saves.isEmpty()) {
                saves.remove().run();
            }
        }

        void crash() {
            saves.clear();
            isDiskComplete = false;
            restart();
        }

        void restart() {
            finishSaves();
            replica = new Replica(this, new StateMap(replica.map().snapshot()), limits, Duration.ofSeconds(30));
            replica.eventOccurred(Event.Started.empty(millis));
            receive(this);
            replica.effectPerformed(new Effect.Ready(origin));
            hosts.stream().filter(each -> each != this && each.side == side).forEach(this::connect);
        }

        private void connect(Host peer) {
            long link = hosts.indexOf(peer) + 1;
            replica.eventOccurred(
                    new Event.Received(link, new Message.Hello("", 1, peer.origin, 1, 1, true, 0, "0.3.0")));
            replica.effectPerformed(new Effect.Accept(link, peer.origin.name()));
        }

        void receive(Host writer) {
            replica.effectPerformed(new Effect.Deliver(writer.origin, 0, writer.log.size()));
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
            submit(replica.prepare(List.of(drafts)));
        }

        void check(RolloutHost.Verdict verdict) {
            gates.clear();
            gates.add(new Gate("check web", false, verdict, "500"));
            engine().gatesChanged();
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
        public void stagedChanged(StagedValues before, StagedValues after) {
            observe();
        }

        @Override
        public void read(long read, Origin writer, long after, long upTo) {
            hosts.stream()
                    .filter(each -> each.origin.equals(writer))
                    .forEach(each -> replica.recordsRead(read, upTo, each.log.subList((int) after, (int) upTo)));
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
                messages.add(() -> peer.replica.effectPerformed(received));
            }
        }

        @Override
        public Status status() {
            List<MemberStatus> members = hosts.stream()
                    .map(each -> new MemberStatus(
                            new Member(each.origin, 1, true, 0, false, List.of(), "0.3.0"),
                            isDetected && each.side != side ? Reachability.ABSENT : Reachability.CONNECTED))
                    .toList();
            return new Status(origin, true, members, List.of(), 0, 0, ClusterVersion.V0_3, List.of());
        }

        @Override
        public List<Gate> gates(String rollout, List<String> keys, long sinceNanos) {
            return gates;
        }

        @Override
        public boolean hasGates(Member member, List<String> keys) {
            return hosts.stream().anyMatch(each -> each.origin.equals(member.origin()) && !each.gates.isEmpty());
        }

        @Override
        public boolean hasTag(Member member, String tag) {
            return member.name().equals(tag);
        }

        @Override
        public Saved saved() {
            return new Saved(disk, isDiskComplete);
        }

        @Override
        public void save(byte[] bytes, Consumer<Boolean> done) {
            saves.add(() -> {
                disk = isDiskFull ? disk : bytes;
                isDiskComplete = !isDiskFull;
                done.accept(!isDiskFull);
            });
        }

        @Override
        public RolloutHost rollouts() {
            return this;
        }

        @Override
        public void post(Event event) {}

        @Override
        public void warn(String text) {}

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
                host.finishSaves();
                if (host.replica.alarm() <= host.nanos()) {
                    host.replica.wake();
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
                    .forEach(each -> host.replica.eventOccurred(new Event.Disconnected(hosts.indexOf(each) + 1)));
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
