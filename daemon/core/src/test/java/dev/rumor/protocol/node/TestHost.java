package dev.rumor.protocol.node;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A host for one node, with a store and connections in memory. Nothing happens between the calls of its
/// methods, and time passes only in [#pass]. The node starts at the highest cluster version that its settings allow.
public final class TestHost {

    public static final long WALL_MILLIS = 1_800_000_000_000L;

    /// The highest constant of [ClusterVersion].
    static final ClusterVersion NEWEST = newestVersion();

    static final String SOFTWARE = NEWEST + ".0";

    private static final int MAX_ALARMS = 1_000;

    final Settings settings;
    final Node node;

    /// Null without security.
    final TestSignatures signatures;

    /// All effects so far.
    final List<Effect> effects = new ArrayList<>();

    /// Whether writes stay pending.
    boolean isDiskBlocked;

    /// Whether the host still needs all records, and removes none.
    boolean isKeepingRecords;

    /// Whether the events that complete [Effect.SendRuns] are collected in [#heldTransfers].
    boolean isHoldingTransfers;

    final List<Event> heldTransfers = new ArrayList<>();

    private final Map<Long, TestHost> peers = new HashMap<>();

    /// See [#connectScripted].
    private final Map<Long, Origin> scripted = new HashMap<>();

    private long scriptedReports;

    /// The stored runs of each origin, by the number that precedes them.
    private final Map<Origin, TreeMap<Long, Run>> logs = new HashMap<>();

    private final ArrayDeque<Event> events = new ArrayDeque<>();

    /// The events that report durable writes.
    private final ArrayDeque<Event> writes = new ArrayDeque<>();

    private long now;
    private long alarm = Long.MAX_VALUE;
    private long storedBytes;

    TestHost(Settings settings, long seed) {
        this(settings, seed, null);
    }

    private TestHost(Settings settings, long seed, TestSignatures signatures) {
        this.signatures = signatures;
        this.settings = settings;
        this.node = new Node(settings, new SplittableRandom(Hash.of(settings.name()) + seed), signatures);
    }

    TestHost(Settings settings) {
        this(settings, 0);
    }

    private static ClusterVersion newestVersion() {
        return Arrays.stream(ClusterVersion.class.getFields())
                .map(Field::getName)
                .filter(name -> name.matches("V[0-9]+_[0-9]+"))
                .map(name -> ClusterVersion.parse(name.substring(1).replace('_', '.')))
                .reduce(ClusterVersion::max)
                .orElseThrow();
    }

    public static Settings settings(String name) {
        return settings(name, NEWEST);
    }

    static Settings settings(String name, ClusterVersion limit) {
        return Settings.of(name, "test", List.of(name + ":1"), false, limit.asLimitOf(SOFTWARE));
    }

    /// Returns a host whose node accepts records.
    static TestHost started(Settings settings) {
        return new TestHost(settings).start();
    }

    static TestHost started(String name) {
        return started(settings(name));
    }

    /// Returns a host with the same name as others, but another process and another directory.
    static TestHost startedAgain(Settings settings) {
        return new TestHost(settings, 1).start();
    }

    static TestHost secured(Settings settings, TestSignatures signatures) {
        return new TestHost(settings, signatures.key().hashCode(), signatures).start();
    }

    /// Returns a host with a new directory that has only these entries.
    static TestHost secured(Settings settings, TestSignatures signatures, List<Entry> entries) {
        TestHost host = new TestHost(settings, signatures.key().hashCode(), signatures);
        host.start(new Event.Started(Optional.empty(), 0, List.of(), 0, entries, WALL_MILLIS));
        return host;
    }

    private TestHost start() {
        start(Event.Started.empty(WALL_MILLIS));
        return this;
    }

    void start(Event.Started stored) {
        handle(stored.with(version()));
    }

    /// Returns a host that starts like a new daemon: at the lowest cluster version, which can rise.
    static TestHost startedAtOldestVersion(Settings settings) {
        TestHost host = new TestHost(settings);
        host.handle(Event.Started.empty(WALL_MILLIS));
        return host;
    }

    private ClusterVersion version() {
        return ClusterVersion.allowedBy(settings.software());
    }

    // --- events

    /// Handles this event and its consequences. Returns the effects of all of them.
    List<Effect> handle(Event event) {
        int before = effects.size();
        events.add(event);
        settle(this);
        return List.copyOf(effects.subList(before, effects.size()));
    }

    /// Handles all events of these hosts that need no time to pass.
    static void settle(TestHost... hosts) {
        boolean isActive = true;
        while (isActive) {
            isActive = false;
            for (TestHost host : hosts) {
                isActive |= host.handleNext();
            }
        }
    }

    private boolean handleNext() {
        Event next = events.isEmpty() && !isDiskBlocked ? writes.poll() : events.poll();
        if (next == null) {
            return false;
        }
        List<Effect> caused = node.handle(next, now);
        effects.addAll(caused);
        caused.forEach(this::perform);
        return true;
    }

    /// Lets this time pass for all hosts.
    static void pass(Duration time, TestHost... hosts) {
        settle(hosts);
        long now = 0;
        for (TestHost host : hosts) {
            now = Math.max(now, host.now);
        }
        long end = now + time.toNanos();
        int alarms = 0;
        for (long next = now; next < end; ) {
            next = end;
            for (TestHost host : hosts) {
                next = Math.min(next, Math.max(host.alarm, now));
            }
            alarms = next == now ? alarms + 1 : 0;
            if (alarms > MAX_ALARMS) {
                throw new IllegalStateException("the alarm expires again and again at the same time");
            }
            now = next;
            for (TestHost host : hosts) {
                host.now = next;
                if (host.alarm <= next) {
                    host.alarm = Long.MAX_VALUE;
                    host.events.add(new Event.AlarmExpired());
                }
            }
            settle(hosts);
        }
    }

    // --- connections

    /// Connects two hosts. The first one opens the connection.
    static void connect(long link, TestHost dialler, TestHost other) {
        dialler.peers.put(link, other);
        other.peers.put(link, dialler);
        dialler.events.add(new Event.Connected(link, true));
        other.events.add(new Event.Connected(link, false));
        if (dialler.signatures != null) {
            dialler.events.add(new Event.Authenticated(link, other.signatures.key()));
            other.events.add(new Event.Authenticated(link, dialler.signatures.key()));
        }
        settle(dialler, other);
    }

    /// Connects a peer whose messages the test sends. It only answers heartbeats itself, so that it remains present.
    void connectScripted(long link, Origin peer) {
        scripted.put(link, peer);
        connectWithoutHeartbeats(link, peer);
    }

    void connectWithoutHeartbeats(long link, Origin peer) {
        handle(new Event.Connected(link, false));
        handle(new Event.Received(
                link,
                new Message.Hello(
                        "test", Message.PROTOCOL, peer, link, 1, false, 0, version() + ".0", version(), null)));
    }

    private void answer(long link, Message.Heartbeat beat) {
        events.add(new Event.Received(
                link,
                new Message.Heartbeat(
                        beat.stamp(),
                        beat.stamp(),
                        0,
                        Message.Hearing.BOTH_WAYS,
                        true,
                        beat.timeoutMillis(),
                        beat.reports(),
                        false)));
        if (beat.hearing() != Message.Hearing.BOTH_WAYS && origin() != null) {
            Report.Contact contact = new Report.Contact(origin(), Report.State.HEARD, 0, 0, 0);
            Report report =
                    new Report(scripted.get(link), ++scriptedReports, Report.Phase.RUNNING, List.of(contact), "");
            events.add(new Event.Received(link, new Message.Reports(List.of(report), false, List.of())));
        }
    }

    void disconnect(long link) {
        TestHost peer = peers.remove(link);
        if (peer != null) {
            events.add(new Event.Disconnected(link));
            peer.disconnect(link);
        }
    }

    private void send(List<Long> links, Message message) {
        for (long link : links) {
            TestHost peer = peers.get(link);
            if (peer != null) {
                peer.events.add(new Event.Received(link, message));
            } else if (scripted.containsKey(link) && message instanceof Message.Heartbeat beat) {
                answer(link, beat);
            }
        }
    }

    // --- effects

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.OpenOrigin _ -> writes.add(new Event.OriginOpened());
            case Effect.SetAlarm(long time) -> alarm = time;
            case Effect.Send(List<Long> links, Message message) -> send(links, message);
            case Effect.SendRuns request -> send(request);
            case Effect.Close close -> disconnect(close.link());
            case Effect.Append(Run run) -> store(run);
            case Effect.AppendOwn append ->
                store(signatures == null ? encode(append) : signatures.sign(encode(append)));
            case Effect.Trim trim -> writes.add(trim(trim));
            case Effect.MoveRecords move -> move(move);
            default -> {} // has no result
        }
    }

    private void send(Effect.SendRuns request) {
        TreeMap<Long, Run> log = logs.getOrDefault(request.origin(), new TreeMap<>());
        List<Run> runs = new ArrayList<>();
        Position end = request.after();
        for (Run next = log.get(end.number());
                next != null
                        && next.previous().equals(end)
                        && end.number() < request.upTo().number();
                next = log.get(end.number())) {
            runs.add(next);
            end = next.end();
        }
        if (!runs.isEmpty()) {
            send(request.links(), new Message.Runs(request.delivery(), runs));
        }
        Event result =
                runs.isEmpty() ? new Event.NotSent(request.reference()) : new Event.Sent(request.reference(), end);
        if (isHoldingTransfers) {
            heldTransfers.add(result);
        } else {
            events.add(result);
        }
    }

    private static Run encode(Effect.AppendOwn append) {
        List<byte[]> records = new ArrayList<>();
        append.drafts().forEach(draft -> records.addAll(draft.records()));
        int[] lengths = records.stream().mapToInt(each -> each.length).toArray();
        return run(append.origin(), append.previous(), append.first(), append.clock(), lengths);
    }

    public static Run run(Origin origin, Position previous, long first, long clock, int... lengths) {
        int size = 0;
        for (int length : lengths) {
            size += length;
        }
        long hash = Hash.combine(Hash.combine(previous.hash(), Hash.of(origin)), first + size);
        return new Run(origin, previous, first, clock, lengths, new byte[size], hash);
    }

    private void store(Run run) {
        logs.computeIfAbsent(run.origin(), any -> new TreeMap<>())
                .put(run.previous().number(), run);
        storedBytes += run.cost();
        writes.add(new Event.Stored(run.origin(), run.previous(), run.end()));
    }

    private Event trim(Effect.Trim trim) {
        long before = storedBytes;
        List<Event.LogBegin> begins = new ArrayList<>();
        for (Effect.Removable each : trim.removable()) {
            TreeMap<Long, Run> log = logs.getOrDefault(each.origin(), new TreeMap<>());
            Position begin = null;
            while (!isKeepingRecords
                    && (storedBytes > trim.maxBytes() || each.isExpired())
                    && !log.isEmpty()
                    && log.firstEntry().getValue().end().number() <= each.upTo()) {
                Run first = log.pollFirstEntry().getValue();
                storedBytes -= first.cost();
                begin = first.end();
            }
            if (begin != null) {
                begins.add(new Event.LogBegin(each.origin(), begin));
            }
        }
        return new Event.Trimmed(begins, before - storedBytes);
    }

    private void move(Effect.MoveRecords move) {
        TreeMap<Long, Run> moved = new TreeMap<>();
        // A log that has only a gap is missing here.
        Map<Long, Run> tail = logs.getOrDefault(move.from(), new TreeMap<>())
                .tailMap(move.after().number(), true);
        tail.forEach((previous, run) -> moved.put(previous, run.withOrigin(move.to())));
        tail.clear();
        logs.put(move.to(), moved);
    }

    // --- queries

    Origin origin() {
        return node.status().origin();
    }

    long storedBytes() {
        return storedBytes;
    }

    /// The stored runs of this origin, in order.
    List<Run> runs(Origin origin) {
        return List.copyOf(logs.getOrDefault(origin, new TreeMap<>()).values());
    }

    /// All effects of this type so far.
    <E extends Effect> List<E> effects(Class<E> type) {
        return only(effects, type);
    }

    /// All messages of this type that the node has sent so far, without runs.
    <M extends Message> List<M> sent(Class<M> type) {
        return effects(Effect.Send.class).stream()
                .map(Effect.Send::message)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    public static <E extends Effect> List<E> only(List<Effect> effects, Class<E> type) {
        return effects.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
