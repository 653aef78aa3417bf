package dev.rumor.maelstrom;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.wire.frame.MalformedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// Answers the requests of Maelstrom's clients. A write is acknowledged when this node has stored the record. A
/// read returns the records that this node has stored.
final class WorkloadHandler {

    /// In bytes of JSON.
    static final int MAX_OPERATION_BYTES = 1 << 20;

    private static final String OK = "_ok";

    /// Maelstrom replaces a client that has waited five seconds. If a node then sends a reply to the former client,
    /// Maelstrom ignores all further output of this node. So the node does not reply after this time.
    private static final long MAX_WAIT_MILLIS = 4_000;

    private final Optional<Workload> configured;
    private final BiConsumer<Long, Run.Draft> broadcast;
    private final Consumer<String> out;
    private final Consumer<String> log;
    private final LongSupplier wallMillis;
    private final WorkloadState state = new WorkloadState();
    private final Map<Long, PendingWrite> pendingWrites = new HashMap<>();

    /// Requests that another node must answer.
    private final Map<Long, Forwarded> forwarded = new HashMap<>();

    /// The late read of each client. In the workload broadcast, Maelstrom keeps a client whose read has timed out. So
    /// the read gets its reply if no other request of this client follows it. Only this workload has a topology.
    private final Map<String, Envelope> lateReads = new TreeMap<>();

    private List<String> members = List.of();
    private boolean hasTopology;
    private String idPrefix = "";
    private long lastId;
    private long lastRequest;

    /// @param reply the fields of the reply after the record is stored
    private record PendingWrite(Envelope request, JsonValue.Fields reply) {}

    /// @param sentMillis when the client has sent the request, by [#wallMillis]
    private record Forwarded(Envelope request, long sentMillis) {}

    /// @param broadcast passes a record to the node, with a number that [#acknowledged] or [#rejected] returns
    /// @param wallMillis the Unix time in milliseconds
    WorkloadHandler(
            Optional<Workload> configured,
            BiConsumer<Long, Run.Draft> broadcast,
            Consumer<String> out,
            Consumer<String> log,
            LongSupplier wallMillis) {
        this.configured = configured;
        this.broadcast = broadcast;
        this.out = out;
        this.log = log;
        this.wallMillis = wallMillis;
    }

    /// The random tag of the origin keeps generated ids unique after a restart.
    void open(Origin origin, List<String> allMembers) {
        idPrefix = origin + "/";
        members = allMembers;
    }

    /// @param waitedMillis how long the client has waited, at most
    void handle(Envelope request, long waitedMillis) throws MalformedException, MaelstromError {
        lateReads.remove(request.src());
        if (waitedMillis > MAX_WAIT_MILLIS && hasTopology && request.type().equals("read")) {
            lateReads.put(request.src(), request);
            return;
        }
        if (!canReply(request, waitedMillis)) {
            return;
        }
        JsonValue.Fields body = request.body();
        switch (request.type()) {
            case "echo" -> reply(request, "echo", body.get("echo"));
            case "generate" -> reply(request, "id", new JsonValue.Text(idPrefix + ++lastId));
            case "topology" -> {
                body.get("topology");
                hasTopology = true;
                reply(request);
            }
            case "broadcast" -> write(request, Workload.BROADCAST, new Operation.Broadcast(body.get("message")));
            case "add" -> add(request);
            case "read" -> read(request);
            case "txn" -> transact(request);
            case "send", "poll", "commit_offsets", "list_committed_offsets" -> handleLogs(request, waitedMillis);
            default ->
                throw new MaelstromError(MaelstromError.NOT_SUPPORTED, "'" + request.type() + "' is not supported");
        }
    }

    /// Returns nothing while further late requests can follow.
    ///
    /// @param waitedMillis how long the next line has waited, at most
    List<Envelope> takeLateReads(long waitedMillis) {
        if (waitedMillis > MAX_WAIT_MILLIS || lateReads.isEmpty()) {
            return List.of();
        }
        List<Envelope> reads = List.copyOf(lateReads.values());
        lateReads.clear();
        return reads;
    }

    private boolean canReply(Envelope request, long waitedMillis) throws MalformedException {
        if (waitedMillis <= MAX_WAIT_MILLIS) {
            return true;
        }
        log.accept("no reply to '" + request.type() + "' of " + request.src() + ": it has waited up to " + waitedMillis
                + " ms, and the limit is " + MAX_WAIT_MILLIS + " ms; give this node more CPU time");
        return false;
    }

    private void reply(Envelope request) throws MalformedException {
        reply(request, new JsonValue.Fields());
    }

    private void reply(Envelope request, String field, JsonValue value) throws MalformedException {
        reply(request, new JsonValue.Fields().put(field, value));
    }

    private void reply(Envelope request, JsonValue.Fields fields) throws MalformedException {
        out.accept(request.reply(request.type() + OK, fields));
    }

    // --- writes

    private void add(Envelope request) throws MalformedException, MaelstromError {
        JsonValue.Fields body = request.body();
        if (body.has("element") == body.has("delta")) {
            throw new MalformedException("'add' must have either an 'element' for a set or a 'delta' for a counter");
        }
        if (body.has("element")) {
            write(request, Workload.G_SET, new Operation.Add(body.get("element")));
            return;
        }
        Operation.Count count = new Operation.Count(body.integer("delta"));
        boolean growOnly = configured.equals(Optional.of(Workload.G_COUNTER));
        if (growOnly && count.delta().signum() < 0) {
            throw new MalformedException("the delta of a g-counter must not be negative: " + count.delta());
        }
        write(request, growOnly ? Workload.G_COUNTER : Workload.PN_COUNTER, count);
    }

    private void transact(Envelope request) throws MalformedException, MaelstromError {
        checkWorkload(Workload.TXN_RW_REGISTER);
        Registers.Transaction transaction =
                state.registers().execute(request.body().array("txn"), wallMillis.getAsLong());
        JsonValue.Fields reply = new JsonValue.Fields().put("txn", transaction.operations());
        if (transaction.write().isPresent()) {
            store(request, transaction.write().get(), reply);
        } else {
            reply(request, reply);
        }
    }

    private void write(Envelope request, Workload workload, Operation operation)
            throws MalformedException, MaelstromError {
        checkWorkload(workload);
        store(request, operation, new JsonValue.Fields());
    }

    private void checkWorkload(Workload workload) throws MaelstromError {
        if (configured.isPresent() && configured.get() != workload) {
            throw new MaelstromError(MaelstromError.NOT_SUPPORTED, "this node was started for " + configured.get());
        }
    }

    private void store(Envelope request, Operation operation, JsonValue.Fields reply) throws MalformedException {
        byte[] record = operation.encode();
        if (record.length > MAX_OPERATION_BYTES) {
            throw new MalformedException(
                    "an operation is at most " + MAX_OPERATION_BYTES + " bytes, not " + record.length);
        }
        pendingWrites.put(++lastRequest, new PendingWrite(request, reply));
        broadcast.accept(lastRequest, new Run.Draft(List.of(record)));
    }

    void acknowledged(long number) {
        PendingWrite write = pendingWrites.remove(number);
        try {
            reply(write.request(), write.reply());
        } catch (MalformedException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    void rejected(long number, String reason) {
        out.accept(error(pendingWrites.remove(number).request(), MaelstromError.TEMPORARILY_UNAVAILABLE, reason));
    }

    static String error(Envelope request, int code, String text) {
        return request.reply("error", new JsonValue.Fields().put("code", code).put("text", text));
    }

    // --- logs

    private void handleLogs(Envelope request, long waitedMillis) throws MalformedException, MaelstromError {
        checkWorkload(Workload.KAFKA);
        JsonValue.Fields body = request.body();
        switch (request.type()) {
            case "send" -> send(request, body.text("key"), body.get("msg"), waitedMillis);
            case "poll" -> reply(request, "msgs", state.logs().poll(body.object("offsets")));
            case "commit_offsets" -> {
                Map<String, JsonValue> offsets = body.object("offsets").values();
                store(request, state.registers().prepare(offsets, wallMillis.getAsLong()), new JsonValue.Fields());
            }
            default -> reply(request, "offsets", committedOffsets(body.array("keys")));
        }
    }

    private void send(Envelope request, String log, JsonValue message, long waitedMillis) throws MalformedException {
        String owner = MessageLogs.owner(log, members);
        if (owner.equals(request.dest())) {
            JsonValue offset = JsonValue.of(state.logs().end(log));
            store(request, new Operation.Append(log, message), new JsonValue.Fields().put("offset", offset));
        } else {
            forwarded.put(++lastRequest, new Forwarded(request, wallMillis.getAsLong() - waitedMillis));
            out.accept(request.forward(owner, lastRequest));
        }
    }

    /// Passes the reply of another node to the client.
    ///
    /// @param queuedMillis how far [#wallMillis] can be behind, because the reply has waited for this node
    void forwardReply(Envelope reply, long queuedMillis) throws MalformedException {
        Forwarded sent = forwarded.remove(reply.inReplyTo());
        if (sent != null && canReply(sent.request(), wallMillis.getAsLong() + queuedMillis - sent.sentMillis())) {
            out.accept(sent.request().answerWith(reply));
        }
    }

    private JsonValue committedOffsets(List<JsonValue> logs) throws MalformedException {
        JsonValue.Fields offsets = new JsonValue.Fields();
        for (JsonValue each : logs) {
            String log = JsonValue.textOf("each of 'keys'", each);
            JsonValue offset = state.registers().read(log);
            if (offset != Registers.NULL) {
                offsets.put(log, offset);
            }
        }
        return offsets;
    }

    // --- reads

    void delivered(Run run) {
        List<String> records = Operation.records(run).toList();
        for (int k = 0; k < records.size(); k++) {
            StateRecordId id = new StateRecordId(run.origin(), run.first() + k);
            try {
                state.apply(id, run.clock(), Operation.parse(records.get(k)));
            } catch (MalformedException invalid) {
                log.accept("cannot read a record of " + run + ": " + invalid.getMessage());
            }
        }
    }

    private void read(Envelope request) throws MalformedException, MaelstromError {
        if (request.body().has("key")) {
            throw new MaelstromError(MaelstromError.NOT_SUPPORTED, "'read' with a key (lin-kv) is not supported");
        }
        Workload workload = workload();
        switch (workload) {
            case BROADCAST -> reply(request, "messages", state.messages());
            case G_SET -> reply(request, "value", state.elements());
            case G_COUNTER, PN_COUNTER -> reply(request, "value", state.counter());
            case ECHO, UNIQUE_IDS, TXN_RW_REGISTER, KAFKA ->
                throw new MaelstromError(MaelstromError.NOT_SUPPORTED, "the workload " + workload + " has no 'read'");
        }
    }

    /// Infers the workload of a read from the stored records, or from the topology, which only the workload
    /// broadcast sends. Without both, it is a counter whose value is 0.
    private Workload workload() throws MaelstromError {
        if (configured.isPresent()) {
            return configured.get();
        }
        if (state.workloads().size() > 1) {
            String workloads =
                    state.workloads().stream().map(Workload::toString).collect(Collectors.joining(" and "));
            throw new MaelstromError(
                    MaelstromError.TEMPORARILY_UNAVAILABLE,
                    "this node has records of " + workloads + "; start it with --workload to select one");
        }
        return state.workloads().stream().findFirst().orElse(hasTopology ? Workload.BROADCAST : Workload.PN_COUNTER);
    }
}
