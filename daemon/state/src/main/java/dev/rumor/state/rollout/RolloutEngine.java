package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.CommitPlanner;
import dev.rumor.state.apply.OwnRecords;
import dev.rumor.state.apply.Phase;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.cluster.ClusterClock;
import dev.rumor.state.cluster.Members;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.Preparation.Rejected.Kind;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.history.Purges;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutDefinition.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rollouts of a replica. A rollout shows new values on more and more members, and changes the stable values
/// only at its end.
///
/// All methods belong to the thread of the replica, and can change its alarm. The host treats the result of a
/// request like that of [OwnRecords#prepare].
@NullMarked
public final class RolloutEngine {

    static final int MAX_RUNNING = 16;

    /// Beyond this number of notes of one kind, a member replaces its last one, so a script cannot fill the map.
    static final int MAX_NOTED_ACTIONS = 32;

    /// For a client that cannot undo a rollout because it was deleted.
    public static final String REVERT_ADVICE =
            "'rumor revert --prefix PREFIX --to TIME' restores values from the history";

    private static final String PREVIEW_ID = "dry-run";
    private static final String PURGES = SystemKeys.of(Purges.NAMES);

    private static final long POLL_NANOS = Duration.ofSeconds(1).toNanos();

    /// A count of the reports takes time for each member, so the advancer collects them first.
    private static final long COLLECT_NANOS_PER_MEMBER = 200_000;

    private final ReplicaContext context;
    private final RolloutHost local;
    private final OwnRecords records;
    private final RolloutNotes notes;
    private final RolloutIndex index;
    private final RolloutParticipant participant;
    private final RolloutWriter writer;

    /// The keys of the rollouts whose definitions this member is writing.
    private final SortedMap<String, List<String>> starting = new TreeMap<>();

    /// Null while the map is not ready.
    private @Nullable Origin own;

    private StagedValues staged = StagedValues.NONE;

    private boolean isStopping;
    private long alarm = Long.MAX_VALUE;

    /// 0 unless this member advances a rollout.
    private long collectNanos;

    public RolloutEngine(
            ReplicaContext context,
            RolloutHost local,
            OwnRecords records,
            ClusterClock clock,
            Members members,
            CommitPlanner commits,
            Commit.Notes saved) {
        this.context = context;
        this.local = local;
        this.records = records;
        this.notes = new RolloutNotes(commits, saved);
        this.index = new RolloutIndex(context);
        this.participant = new RolloutParticipant(context, local, clock, notes, members);
        this.writer = new RolloutWriter(context, records, index, participant);
    }

    // --- questions

    /// Whether a system key holds a part of a rollout, or reports.
    public static boolean isOwnKey(String key) {
        return RolloutKeys.contains(key) || RolloutKeys.isReports(key);
    }

    /// Whether this visible entry is a plan or the reports of a member, and the engine ignores it. The other entries of
    /// a rollout have an effect with any value.
    public static boolean isUndecodable(KeyEntry entry) {
        try {
            if (RolloutKeys.isDefinition(entry.key())) {
                RolloutDefinition.decode(entry.value());
                return !Rollout.isId(RolloutKeys.idOf(entry.key()));
            } else if (RolloutKeys.isReports(entry.key())) {
                RolloutNote.decode(entry.value());
            }
            return false;
        } catch (InvalidStateException invalid) {
            return true;
        }
    }

    /// The keys of clients whose values a change contains. The plan of a rollout has several.
    public static List<String> keysWithValues(Change change) {
        String key = change.key();
        if (change.value() == null) {
            return List.of();
        } else if (!RolloutKeys.isDefinition(key)) {
            return List.of(key);
        }
        try {
            return RolloutDefinition.decode(change.value()).requestedKeys();
        } catch (InvalidStateException invalid) {
            return List.of();
        }
    }

    /// Whether the map still has a rollout of this key that a purge deletes once it has ended.
    public boolean hasPurgedPlan(String key) {
        return index.all().stream()
                .anyMatch(each -> each.definition.requestedKeys().contains(key) && index.isPurged(each));
    }

    public StagedValues staged() {
        return staged;
    }

    public Optional<RolloutProgress> status(String id) {
        return Optional.ofNullable(index.find(id)).map(writer::tally).map(RolloutTally::progress);
    }

    /// The newest rollout comes first.
    public List<RolloutProgress> list() {
        return index.all().stream()
                .sorted(Comparator.comparing(each -> each.entry.version(), Comparator.reverseOrder()))
                .map(each -> writer.tally(each).progress())
                .toList();
    }

    /// The entries of a rollout after its plan, the oldest first. Some of them are a [ClientAction].
    public List<KeyEntry> steps(String id) {
        return context.map().listSystem(RolloutKeys.NAME + id + "/").stream()
                .sorted(Comparator.comparing(KeyEntry::version))
                .toList();
    }

    /// The last write with which this member has started or ended a rollout of a key with this prefix.
    public Optional<WriteVersion> lastOwnWrite(String prefix) {
        return index.all().stream()
                .filter(each -> each.keys.stream().anyMatch(key -> key.startsWith(prefix)))
                .flatMap(each -> Stream.concat(Stream.of(each.entry), Stream.ofNullable(each.endEntry())))
                .filter(entry -> entry.writer().equals(own))
                .map(KeyEntry::version)
                .max(Comparator.naturalOrder());
    }

    /// Returns a sentence if a condition names a staged value, or an empty string.
    public String findProblem(List<Draft> drafts) {
        for (Draft draft : drafts) {
            if (draft.expected() != null && index.hasKey(draft.key())) {
                for (Rollout each : index.all()) {
                    if (each.entry.id().toString().equals(draft.expected())) {
                        return "this value of '" + draft.key() + "' is staged by the rollout " + each.id
                                + "; wait for its end, or write without a condition to end it";
                    }
                }
            }
        }
        return "";
    }

    // --- requests

    /// @param id new in the cluster: 1 to 40 letters, digits, `-` and `_`
    public Preparation start(String id, RolloutRequest request) {
        Preparation prepared = prepare(id, request);
        if (prepared instanceof Preparation.Ready) {
            starting.put(id, request.changes().stream().map(Draft::key).toList());
        }
        return prepared;
    }

    /// Exactly one of the fields is null.
    public record Preview(
            @Nullable Preparation refusal, @Nullable RolloutProgress plan) {}

    /// Makes all checks of [#start], and writes nothing.
    public Preview preview(RolloutRequest request) {
        Preparation prepared = prepare(PREVIEW_ID, request);
        if (!(prepared instanceof Preparation.Ready(StateRecord record))) {
            return new Preview(prepared, null);
        }
        records.rejected(record);
        Change plan = record.changes().getFirst();
        WriteVersion version = new WriteVersion(
                record.timestamp(), new StateRecordId(context.status().origin(), 0));
        KeyEntry entry = KeyEntry.permanent(
                plan.key(), version, context.wallMillis(), plan.value(), Writes.NONE, request.attributes());

        try {
            return new Preview(
                    null,
                    writer.tally(new Rollout(entry, context.map(), context.nanos()))
                            .progress());
        } catch (InvalidStateException e) {
            throw new IllegalStateException("cannot decode a new plan", e);
        }
    }

    /// Whether the stages of the request protect the users less than these do. False for an invalid request, which
    /// [#start] refuses.
    public boolean hasWeakerStages(RolloutRequest request, List<String> others) {
        try {
            return context.status().origin() != null && planner(request).hasWeakerStages(others);
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    /// Lets the host add the names of the clients to this refusal. [#start] reports all other problems.
    public Optional<UntestableKeyException> findUntestableKey(RolloutRequest request) {
        try {
            if (context.status().origin() != null) {
                planner(request).plan();
            }
            return Optional.empty();
        } catch (IllegalArgumentException refusal) {
            return refusal instanceof UntestableKeyException found ? Optional.of(found) : Optional.empty();
        }
    }

    private RolloutPlanner planner(RolloutRequest request) {
        return new RolloutPlanner(request, context.map(), context.status(), local, index.ended());
    }

    private Preparation prepare(String id, RolloutRequest request) {
        Status status = context.status();
        if (!context.may(Phase.Action.READ) || status.origin() == null) {
            return invalid("this node does not have the keys of its cluster yet");
        }
        List<String> keys = request.changes().stream().map(Draft::key).toList();
        Preparation refusal = findObstacle(id, keys);
        if (refusal != null) {
            return refusal;
        }
        byte[] encoded;
        try {
            encoded = planner(request).plan().encode();
            RolloutDefinition.decode(encoded); // the members would ignore a plan beyond the limits of the decoder
        } catch (IllegalArgumentException | InvalidStateException e) {
            return invalid(String.valueOf(e.getMessage()));
        }
        if (encoded.length > RolloutDefinition.MAX_BYTES) {
            return new Preparation.Rejected(
                    Kind.TOO_LARGE,
                    "the new and the current values of the rollout need " + encoded.length + " bytes, the limit is "
                            + RolloutDefinition.MAX_BYTES);
        }
        // The conditions and limits of a plain write apply now, with room for the largest rank.
        Rank largest = new Rank(StateRecord.MAX_TIMESTAMP, Integer.MAX_VALUE, id);
        Preparation trial =
                records.prepare(request.changes(), request.attributes().withRank(largest));
        if (!(trial instanceof Preparation.Ready(StateRecord unused))) {
            return trial;
        }
        records.rejected(unused);
        List<Draft> definition = List.of(Draft.put(RolloutKeys.definition(id), encoded));
        String problem = records.limits().findProblemOfCapacity(definition);
        if (!problem.isEmpty()) {
            return new Preparation.Rejected(Kind.FULL, problem);
        }
        return records.prepare(definition, request.attributes());
    }

    private @Nullable Preparation findObstacle(String id, List<String> keys) {
        starting.keySet().removeIf(each -> !records.isWriting(RolloutKeys.definition(each)));
        SortedMap<String, List<String>> running = new TreeMap<>(starting);
        index.running().forEach(each -> running.put(each.id, each.keys));
        if (!Rollout.isId(id) || running.containsKey(id) || context.map().find(RolloutKeys.definition(id)) != null) {
            return invalid("'" + id + "' cannot be the id of a new rollout");
        }
        Set<String> wanted = new TreeSet<>(keys);
        for (Map.Entry<String, List<String>> other : running.entrySet()) {
            for (String key : other.getValue()) {
                if (wanted.contains(key)) {
                    return invalid("the rollout " + other.getKey() + " is already changing '" + key
                            + "'; wait for its end, or abort it");
                }
            }
        }
        return running.size() < MAX_RUNNING
                ? null
                : new Preparation.Rejected(
                        Kind.FULL, "the limit of " + MAX_RUNNING + " running rollouts is reached; abort one, or wait");
    }

    /// @param by the author and the message of the request
    public Preparation abort(String id, Attributes by) {
        return ifRunning(id, rollout -> {
            Draft end = writer.tally(rollout).end(RolloutEnd.Cause.ABORTED, Explanation.ofAbort(by));
            return records.prepare(List.of(end), by);
        });
    }

    /// This member advances the rollout from now on.
    ///
    /// @param tolerated how many members may be silent; negative to keep the number
    public Preparation resume(String id, int tolerated) {
        return ifRunning(id, rollout -> {
            Encoder value = new Encoder().number(tolerated < 0 ? rollout.tolerated() : tolerated);
            return records.prepare(List.of(Draft.put(RolloutKeys.takeover(id), value.toBytes())), Attributes.NONE);
        });
    }

    /// Skips the remaining stages. The stable values get the author and the message of the start.
    public Preparation promote(String id, Attributes by) {
        return ifRunning(id, rollout -> {
            RolloutTally tally = writer.tally(rollout);
            if (!tally.failure().isEmpty()) {
                return invalid("the rollout " + id + " has failed on "
                        + tally.failure().summary());
            } else if (writer.isEnding(rollout) || !rollout.hasAllBases()) {
                return invalid("this node has not applied all changes of the rollout " + id + " yet; try again");
            }
            return records.prepare(tally.finalWrite(Explanation.ofPromotion(by)), rollout.entry.attributes());
        });
    }

    public Preparation approve(String id, Attributes by) {
        return ifRunning(id, rollout -> {
            RolloutTally tally = writer.tally(rollout);
            return tally.awaitsApproval()
                    ? records.prepare(List.of(Draft.put(RolloutKeys.approval(id, rollout.stage()), new byte[0])), by)
                    : invalid("the rollout " + id + " needs no approval now; it is waiting for " + tally.waitingFor());
        });
    }

    /// The writes of [#undo], which this method does not prepare. Empty if the rollout cannot be undone.
    public List<Draft> earlierValues(String id) {
        Rollout rollout = index.find(id);
        return rollout == null || !rollout.isUndoable()
                ? List.of()
                : rollout.definition.items().stream()
                        .map(item -> Draft.put(item.key(), item.base().value()))
                        .toList();
    }

    /// Writes the values from before a completed rollout, in one plain write.
    public Preparation undo(String id, Attributes by) {
        Rollout rollout = index.find(id);
        if (rollout == null || index.isPurged(rollout)) {
            return invalid("this node does not have the earlier values of the rollout " + id + "; " + REVERT_ADVICE);
        } else if (rollout.cause() != RolloutEnd.Cause.COMPLETED
                || rollout.definition.changedItems().isEmpty()) {
            return invalid("the rollout " + id
                    + (rollout.isRunning()
                            ? " has not completed; abort it instead"
                            : " has changed no stable value" + undoAdvice(rollout)));
        }
        List<Draft> drafts = new ArrayList<>();
        for (Item item : rollout.definition.items()) {
            if (records.isWriting(item.key()) || !rollout.hasValue(item.key(), item.value())) {
                return invalid("'" + item.key() + "' has changed since the rollout " + id + revertAdvice(rollout));
            }
            drafts.add(Draft.put(item.key(), item.base().value())
                    .with(Attributes.NONE.withFlags(item.base().attributes().flags())));
        }
        return records.prepare(drafts, by.message().isEmpty() ? by.withMessage("undo of the rollout " + id) : by);
    }

    /// Notes the author of a resume or an undo. The note is a separate record, because a full log accepts an undo only
    /// if it has nothing but deletions.
    public Preparation note(String id, ClientAction.Kind kind, Attributes by) {
        Origin origin = records.origin();
        if (origin == null) {
            return invalid("this node does not accept writes yet");
        }
        String name = RolloutKeys.actions(id, kind);
        String prefix = SystemKeys.of(name + origin.name() + "/");
        int number = Math.min(context.map().listSystem(name).size() + 1, MAX_NOTED_ACTIONS);
        while (number < MAX_NOTED_ACTIONS
                && (records.isWriting(prefix + number) || context.map().find(prefix + number) != null)) {
            number++;
        }
        return records.prepare(List.of(Draft.put(prefix + number, new byte[0])), by);
    }

    /// Names the rollout that has written the current values, such as the first attempt of a retried job.
    private String undoAdvice(Rollout refused) {
        Set<String> keys = new TreeSet<>(refused.definition.requestedKeys());
        return index.ended().stream()
                .filter(each -> each != refused
                        && each.isUndoable()
                        && each.keys.stream().anyMatch(keys::contains))
                .findFirst()
                .map(each ->
                        "; 'rumor rollout undo " + each.id + "' undoes the last rollout that has changed these keys")
                .orElse("");
    }

    private String revertAdvice(Rollout refused) {
        if (refused.definition.items().stream()
                .allMatch(each -> refused.hasValue(each.key(), each.base().value()))) {
            return "; all its keys already have their previous values";
        }
        long before = refused.entry.wallMillis() - 1;
        String seconds =
                before / 1000 + "." + String.valueOf(1000 + before % 1000).substring(1);
        return undoAdvice(refused) + "; 'rumor revert --to @" + seconds
                + "' with a key or --prefix also discards the later changes";
    }

    private Preparation ifRunning(String id, Function<Rollout, Preparation> request) {
        Rollout rollout = index.find(id);
        if (rollout == null) {
            return invalid("this node does not know the rollout " + id);
        }
        return rollout.isRunning() ? request.apply(rollout) : invalid("the rollout " + id + " has already ended");
    }

    private static Preparation invalid(String reason) {
        return new Preparation.Rejected(Kind.INVALID, reason);
    }

    // --- events

    /// If a gate fails, the member leaves the staged values during the call.
    public void gatesChanged() {
        Origin origin = own;
        if (origin != null && !staged.isEmpty()) {
            index.running().forEach(each -> participant.checkGates(each, origin));
            wakeAfter(0);
            refresh();
        }
    }

    /// The node will close its links, which is no loss of contact.
    public void stopping() {
        isStopping = true;
    }

    public void committed() {
        wakeAfter(0);
    }

    /// The steps of this member for the next commit.
    public byte[] encodeNotes() {
        return notes.encode();
    }

    public boolean showsRollout() {
        return notes.hasOpenSteps();
    }

    public void contactChanged() {
        if (!staged.isEmpty()) {
            wakeAfter(0);
        }
    }

    /// @param origin that of this node; null while its map is not ready
    public void setReady(@Nullable Origin origin) {
        if (Objects.equals(origin, own)) {
            return;
        }
        own = origin;
        if (origin == null) {
            alarm = Long.MAX_VALUE;
            index.all().stream()
                    .filter(participant::isShowing)
                    .forEach(each -> participant.withdraw(each, "the member does not have all keys of the cluster"));
        } else {
            reload();
            participant.recover(index.all(), origin);
            wakeAfter(0);
        }
        refresh();
    }

    public void changed(List<StateEvent> events) {
        boolean needsReload = false;
        boolean isAffected = false;
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed(KeyEntry _, KeyEntry after)) {
                needsReload |= RolloutKeys.contains(after.key());
                isAffected |= index.hasKey(after.key()) || after.key().startsWith(PURGES);
                if (collectNanos > 0 && RolloutKeys.isReports(after.key())) {
                    wakeAfter(collectNanos);
                }
            } else if (event instanceof StateEvent.Conflict conflict) {
                writer.conflicted(conflict);
                isAffected |= conflict.lost().attributes().rank() != null;
            } else {
                needsReload = true;
            }
        }
        if (own != null && (needsReload || isAffected)) {
            if (needsReload) {
                reload();
            }
            refresh();
            wakeAfter(0);
        }
    }

    private void reload() {
        index.reload().stream().filter(participant::isShowing).forEach(each -> participant.leave(each.id));
    }

    private void refresh() {
        SortedMap<String, KeyEntry> values = own == null ? new TreeMap<>() : participant.refresh(index.all(), own);
        if (!values.equals(staged.byKey())) {
            staged = values.isEmpty() ? StagedValues.NONE : new StagedValues(values);
        }
    }

    // --- time

    /// Call this every few seconds.
    public void update(Status status) {
        if (own != null && !index.isEmpty()) {
            participant.update(status, index.ids());
            wakeAfter(0);
        }
    }

    private void wakeAfter(long nanos) {
        if (own != null && !index.isEmpty()) {
            alarm = Math.min(alarm, context.nanos() + nanos);
        }
    }

    public long alarm() {
        return alarm;
    }

    /// Does nothing if the alarm is not due.
    public void wake() {
        Origin origin = own;
        long now = context.nanos();
        if (origin == null || now < alarm) {
            return;
        }
        List<Rollout> running = index.running();
        collectNanos = 0;
        for (Rollout each : running) {
            if (context.may(Phase.Action.READ) && !isStopping) { // a soak proves nothing while clients cannot read
                participant.proceed(each, index.all(), origin);
            }
            if (each.advancer().equals(origin.name())) {
                collectNanos = Math.max(collectNanos, each.definition.targets().size() * COLLECT_NANOS_PER_MEMBER);
            }
        }
        alarm = participant.alarm(now);
        refresh();
        if (context.may(Phase.Action.WRITE)) {
            writer.proceed(origin);
        }
        if (!running.isEmpty() || writer.isWaiting()) {
            wakeAfter(POLL_NANOS);
        }
    }
}
