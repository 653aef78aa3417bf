package dev.rumor.maelstrom;

import dev.rumor.client.RumorException;
import dev.rumor.host.ProtocolNode;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.storage.log.MemoryStore;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RunCodec;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs one node and exchanges JSON lines with Maelstrom. It has no thread and no clock: the caller passes each
/// line with its time to [#receive], and calls [#wake] when [#nextAlarm] is due.
///
/// Maelstrom counts messages. Therefore the host combines all messages to one peer that result from one line or
/// alarm.
public final class MaelstromHost {

    /// @param workload empty to infer it from the requests
    public record Options(Optional<Workload> workload, Duration deliveryBudget, Duration gossipInterval, int fanout) {

        Settings settings(String name, List<String> members) {
            // All members run the same program and exchange no hello messages, so the cluster version never rises.
            return Settings.of(name, "maelstrom", List.of(), false, ClusterVersion.LOWEST.toString())
                    .withFixedMembers(members)
                    .withDeliveryBudget(deliveryBudget)
                    .withGossip(new Settings.Gossip(gossipInterval, fanout, true))
                    .withRetention(RETENTION);
        }
    }

    /// How long a line has waited for this host, in nanoseconds.
    ///
    /// @param queued since the process has read it
    /// @param longest since Maelstrom has sent it, at most; this includes pauses of the process
    record Delay(long queued, long longest) {}

    /// A host is overloaded if gossip waits longer. All its messages then contain the number of its overloads.
    private static final long OVERLOAD_NANOS = Duration.ofMillis(500).toNanos();

    /// Delays within this time count as one overload, so that the hub changes rarely if all members are slow.
    private static final long OVERLOAD_PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

    /// A host that cannot keep up drops the gossip that has waited longer, so that the requests behind it get their
    /// replies. The protocol repairs the loss.
    private static final long MAX_GOSSIP_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

    /// The log can be small, because it serves only peers that lack records. Reads use [WorkloadState]. The
    /// oldest records are removed without receipts, which would need additional messages.
    private static final Settings.Retention RETENTION =
            new Settings.Retention(8L << 20, 32L << 20, Duration.ZERO, Settings.WhenFull.TRIM);

    private final Options options;
    private final long startMillis;
    private final Function<Settings, ProtocolNode> nodeFactory;
    private final Consumer<String> out;
    private final Consumer<String> log;
    private final WorkloadHandler workloads;
    private final Deque<Event> events = new ArrayDeque<>();
    private final MemoryStore store = new MemoryStore(events::add, this::wallMillis);

    /// The messages to each link that were collected since the last line or alarm.
    private final Map<Long, List<Message>> unsent = new TreeMap<>();

    private List<String> members = List.of();
    private String name = "";
    private ProtocolNode node;
    private long now;
    private long overloads;
    private long nextOverload;
    private long alarm = Long.MAX_VALUE;

    /// @param startMillis the Unix time in milliseconds at time 0 of this host
    /// @param nodeFactory creates the node when its name and the members are known
    /// @param out receives each output line, without a line break
    /// @param log receives messages for people
    public MaelstromHost(
            Options options,
            long startMillis,
            Function<Settings, ProtocolNode> nodeFactory,
            Consumer<String> out,
            Consumer<String> log) {
        this.options = options;
        this.startMillis = startMillis;
        this.nodeFactory = nodeFactory;
        this.out = out;
        this.log = log;
        this.workloads = new WorkloadHandler(
                options.workload(),
                (request, draft) -> events.add(new Event.BroadcastRequested(request, draft, Quorum.ONE, wallMillis())),
                out,
                log,
                this::wallMillis);
    }

    /// @param at nanoseconds since time 0 of this host
    /// @throws RumorException if the node stops because of an error
    public void receive(String line, long at) {
        receive(line, at, new Delay(0, 0));
    }

    void receive(String line, long at, Delay delay) {
        now = Math.max(now, at);
        try {
            Envelope message = Envelope.read(line);
            if (node != null && members.contains(message.src())) {
                receiveFromPeer(message, delay);
            } else if (message.isReply()) {
                log.accept("ignored an unexpected reply: " + line);
            } else {
                handleRequest(message, delay);
            }
        } catch (MalformedException invalid) {
            log.accept("ignored an invalid line: " + invalid.getMessage());
        }
        handleEvents();
    }

    /// @param waited how long the next line has waited, at most
    void answerLateReads(long waited) {
        for (Envelope read : workloads.takeLateReads(waited / 1_000_000)) {
            handleRequest(read, new Delay(0, 0));
        }
    }

    /// The time for the next call of [#wake], or [Long#MAX_VALUE] if no alarm is set.
    public long nextAlarm() {
        return alarm;
    }

    /// Does nothing if the alarm is not due yet.
    public void wake(long at) {
        now = Math.max(now, at);
        if (now >= alarm) {
            alarm = Long.MAX_VALUE;
            events.add(new Event.AlarmExpired());
            handleEvents();
        }
    }

    /// Sends the remaining messages of the node.
    public void stop(long at) {
        now = Math.max(now, at);
        if (node != null) {
            events.add(new Event.StopRequested());
            handleEvents();
        }
    }

    // --- input

    private void receiveFromPeer(Envelope message, Delay delay) throws MalformedException {
        switch (message.type()) {
            case GossipEncoder.TYPE -> receiveGossip(members.indexOf(message.src()), message.body(), delay);
            case "send" -> handleRequest(message, delay);
            case "send_ok", "error" -> workloads.forwardReply(message, delay.queued() / 1_000_000);
            default ->
                throw new MalformedException(
                        "unexpected message type '" + message.type() + "' from the peer " + message.src());
        }
    }

    private void receiveGossip(long link, JsonValue.Fields body, Delay delay) throws MalformedException {
        if (delay.longest() > OVERLOAD_NANOS && now >= nextOverload) {
            nextOverload = now + OVERLOAD_PAUSE_NANOS;
            events.add(new Event.Overloaded(members.indexOf(name), ++overloads));
            log.accept("overloaded: a message has waited up to " + delay.longest() / 1_000_000 + " ms for this node");
        }
        if (body.has(GossipEncoder.OVERLOADS)) {
            events.add(new Event.Overloaded(link, body.number(GossipEncoder.OVERLOADS)));
        }
        if (delay.queued() <= MAX_GOSSIP_DELAY_NANOS) {
            GossipDecoder.parts(body).forEach(part -> events.add(new Event.Received(link, part)));
        }
    }

    private void handleRequest(Envelope request, Delay delay) {
        try {
            request.validate();
            if (request.type().equals("init")) {
                init(request);
            } else if (node == null) {
                throw new MaelstromError(
                        MaelstromError.TEMPORARILY_UNAVAILABLE, "this node has not received 'init' yet");
            } else {
                workloads.handle(request, delay.longest() / 1_000_000);
            }
        } catch (MalformedException invalid) {
            out.accept(WorkloadHandler.error(request, MaelstromError.MALFORMED_REQUEST, invalid.getMessage()));
        } catch (MaelstromError refused) {
            out.accept(WorkloadHandler.error(request, refused.code(), refused.getMessage()));
        }
    }

    private void init(Envelope request) throws MalformedException, MaelstromError {
        if (node != null) {
            throw new MaelstromError(MaelstromError.PRECONDITION_FAILED, "this node is already initialized as " + name);
        }
        String newName = request.body().text("node_id");
        List<String> newMembers = new ArrayList<>();
        for (JsonValue each : request.body().array("node_ids")) {
            newMembers.add(memberName(JsonValue.textOf("each of 'node_ids'", each)));
        }
        try {
            Settings settings = options.settings(newName, newMembers);
            node = nodeFactory.apply(settings);
            members = settings.fixedMembers();
            name = newName;
        } catch (IllegalArgumentException outOfBounds) {
            throw new MalformedException(outOfBounds.getMessage());
        }
        events.add(store.open(wallMillis()));
        handleEvents();
        out.accept(request.reply("init_ok", new JsonValue.Fields()));
    }

    private static String memberName(String name) throws MalformedException {
        if (!Origin.isName(name)) {
            throw new MalformedException(
                    "a name must have 1 to 64 of the characters A-Z a-z 0-9 . _ -, not '" + name + "'");
        }
        return name;
    }

    private long wallMillis() {
        return startMillis + now / 1_000_000;
    }

    // --- events and effects

    /// Handles all queued events, and then sends the collected messages.
    private void handleEvents() {
        for (Event event = events.poll(); event != null; event = events.poll()) {
            handle(event);
        }
        Map<Run, JsonValue> encodedRuns = new HashMap<>();
        List<Message> previousParts = List.of();
        JsonValue body = null;
        for (Map.Entry<Long, List<Message>> each : unsent.entrySet()) {
            List<Message> parts = each.getValue();
            if (!haveSameElements(parts, previousParts)) {
                body = GossipEncoder.body(
                        joinRuns(parts).stream().map(part -> GossipEncoder.part(part, encodedRuns)), overloads);
                previousParts = parts;
            }
            out.accept(Envelope.line(name, members.get(each.getKey().intValue()), body));
        }
        unsent.clear();
    }

    /// Joins consecutive parts with records. Maelstrom parses and logs each copy of a message before it sends the next
    /// one, so a long message of the hub reaches the last member late.
    private static List<Message> joinRuns(List<Message> parts) {
        List<Message> joined = new ArrayList<>();
        for (Message part : parts) {
            if (part instanceof Message.Runs next
                    && !joined.isEmpty()
                    && joined.getLast() instanceof Message.Runs last
                    && last.delivery().isForwarded() == next.delivery().isForwarded()
                    && last.delivery().isReceiptUrgent() == next.delivery().isReceiptUrgent()) {
                List<Run> runs = new ArrayList<>(last.runs());
                runs.addAll(next.runs());
                joined.set(joined.size() - 1, new Message.Runs(last.delivery(), runs));
            } else {
                joined.add(part);
            }
        }
        return joined;
    }

    /// Compares identities, because most links receive the same objects, and comparing their content costs more
    /// than encoding it again.
    private static boolean haveSameElements(List<Message> parts, List<Message> others) {
        boolean same = parts.size() == others.size();
        for (int k = 0; same && k < parts.size(); k++) {
            same = parts.get(k) == others.get(k);
        }
        return same;
    }

    private void handle(Event event) {
        for (Effect effect : node.handle(event, now)) {
            perform(effect);
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.OpenOrigin open -> store.openOrigin(open.origin());
            case Effect.Ready ready -> workloads.open(ready.origin(), members);
            case Effect.Stop stop -> throw RumorException.failed(stop.reason());
            case Effect.SetAlarm set -> alarm = set.time();
            case Effect.Warn warn -> log.accept(warn.text());
            case Effect.Send send -> send(send.links(), send.message());
            case Effect.SendRuns send -> sendRuns(send);
            case Effect.Append append -> store.append(append.run());
            case Effect.AppendOwn own -> store.append(RunCodec.encode(own));
            case Effect.Skip skip -> {
                store.skip(skip.origin(), skip.gap());
                log.accept("no member has the records " + skip.gap() + " of " + skip.origin() + " any more");
            }
            case Effect.Trim trim -> store.trim(trim.removable(), trim.maxBytes(), trim.maxAgeMillis());
            case Effect.MoveRecords move -> store.moveRecords(move.from(), move.after(), move.to());
            case Effect.Forget forget -> store.forget(forget.origin());
            case Effect.SaveEntry save -> store.saveEntry(save.entry());
            case Effect.DeleteEntry delete -> store.deleteEntry(delete.entry());
            case Effect.SaveClusterVersion save -> store.saveClusterVersion(save.version());
            case Effect.Deliver deliver -> deliver(deliver.origin(), deliver.after(), deliver.upTo());
            case Effect.Acknowledge acknowledge -> workloads.acknowledged(acknowledge.request());
            case Effect.Reject reject -> workloads.rejected(reject.request(), reject.reason());
            case Effect.Confirm _, Effect.ReportStatus _, Effect.Complete _, Effect.ReceiveState _ -> {}
            case Effect.Accept _, Effect.Close _, Effect.Connect _, Effect.Disconnect _, Effect.RefuseIdentity _ -> {}
        }
    }

    private void send(List<Long> links, Message message) {
        links.forEach(
                link -> unsent.computeIfAbsent(link, any -> new ArrayList<>()).add(message));
    }

    private void sendRuns(Effect.SendRuns send) {
        long after = send.after().number();
        store.read(send.origin(), after, send.upTo().number(), send.maxBytes(), runs -> {
            if (runs.isEmpty()) {
                events.add(new Event.NotSent(send.reference()));
            } else {
                send(send.links(), new Message.Runs(send.delivery(), runs));
                events.add(new Event.Sent(send.reference(), runs.getLast().end()));
            }
        });
    }

    private void deliver(Origin origin, long after, long upTo) {
        long next = store.nextReadable(origin, after, upTo);
        if (next <= upTo) {
            store.read(origin, next - 1, upTo, Integer.MAX_VALUE, runs -> {
                runs.forEach(workloads::delivered);
                deliver(origin, runs.getLast().end().number(), upTo);
            });
        }
    }
}
