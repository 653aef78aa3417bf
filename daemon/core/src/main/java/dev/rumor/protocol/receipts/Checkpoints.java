package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Mark;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Paths;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Sends the version vector of the root through the tree, as numbered *checkpoints*. A member then confirms all logs
/// with one number, and the receipts of the cluster do not grow with members times origins.
///
/// Each node has a copy of the vector of its parent. A new child gets all of it, and afterwards only the changes. Each
/// message asks the whole subtree to confirm again, which replaces the receipts that a failed link has lost.
@NullMarked
final class Checkpoints implements Timed {

    private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

    /// The root receives a few bytes for each member and checkpoint, so this keeps its traffic constant.
    private static final long INTERVAL_NANOS_PER_MEMBER = Duration.ofMillis(2).toNanos();

    /// The shortest time between two messages to the children. It limits the traffic in a cycle, which a tree can have
    /// while its detours change.
    private static final long PAUSE_NANOS = Duration.ofMillis(50).toNanos();

    /// How long the members usually take to confirm a checkpoint.
    private static final long ROUND_NANOS = Duration.ofMillis(900).toNanos();

    /// The root repeats a checkpoint that a reachable member has not confirmed after this time.
    private static final long REPEAT_NANOS = Duration.ofSeconds(20).toNanos();

    private enum Role {
        /// The cluster is small.
        NONE,
        ROOT,
        /// This node has a new parent, and waits for its complete checkpoint.
        WAITING,
        CHILD
    }

    private final Context context;
    private final RandomGenerator random;
    private final Logs logs;
    private final Routing routes;
    private final ReceiptPolicy policy;
    private final Paths paths;
    private final CheckpointTable table;

    private Role role = Role.NONE;
    private @Nullable Link parent;
    private long id;
    private final Map<Origin, Mark> marks = new LinkedHashMap<>();

    /// The children that have all marks except for the [#unsent] ones.
    private final Set<Link> informed = new LinkedHashSet<>();

    private final Map<Origin, Mark> unsent = new LinkedHashMap<>();
    private boolean isUnsent;
    private List<Link> children = List.of();
    private long sendAt = Context.NEVER;
    private long sentAt = Long.MIN_VALUE;

    private long nextScan = Context.NEVER;
    private long issuedAt;

    Checkpoints(
            Context context,
            RandomGenerator random,
            Logs logs,
            Routing routes,
            ReceiptPolicy policy,
            Paths paths,
            CheckpointTable table) {
        this.context = context;
        this.random = random;
        this.logs = logs;
        this.routes = routes;
        this.policy = policy;
        this.paths = paths;
        this.table = table;
    }

    /// Updates the role of this node, and sends the checkpoints that are due. Called after each event.
    void finish() {
        followTree();
        if (context.now() >= nextScan) {
            nextScan = context.now() + Math.max(MIN_INTERVAL_NANOS, table.members() * INTERVAL_NANOS_PER_MEMBER);
            issue(context.now() >= issuedAt + REPEAT_NANOS && table.needsRepetition(paths::isReached));
        }
        if (context.now() >= sendAt) {
            send();
        }
    }

    private void followTree() {
        if (!policy.hasCheckpoints()) {
            become(Role.NONE);
            return;
        }
        if (role == Role.NONE || parent != routes.parent()) {
            parent = routes.parent();
            become(parent == null ? Role.ROOT : Role.WAITING);
        }
        if (children != routes.commitLinks()) {
            children = routes.commitLinks();
            informed.retainAll(children);
            if (informed.size() < children.size()) {
                schedule();
            }
        }
    }

    private void become(Role next) {
        if (role == next) {
            return;
        }
        role = next;
        table.clear();
        // A node is the root for a moment whenever it lacks a parent. It usually has a new one before the first scan.
        nextScan = next == Role.ROOT ? context.now() + MIN_INTERVAL_NANOS : Context.NEVER;
        if (next == Role.NONE) {
            marks.clear();
            unsent.clear();
            informed.clear();
            children = List.of();
            sendAt = Context.NEVER;
        }
    }

    // --- the root

    private void issue(boolean isForced) {
        if (children.isEmpty()) {
            return;
        }
        List<Mark> current = new ArrayList<>();
        for (OriginLog log : logs.all()) {
            long end = log.received().number();
            if (end > 0 && end != log.commits().closedAt()) {
                long gaps =
                        Math.min(log.memberGaps().skippedByAny(), log.begin().number());
                current.add(new Mark(log.origin(), log.received(), gaps));
            }
        }
        if (!table.isEmpty()
                && !isForced
                && current.size() == marks.size()
                && current.stream().allMatch(this::canWait)) {
            return;
        }
        List<Mark> changes = replaceAll(current);
        if (table.isEmpty()) {
            id = random.nextLong() >>> 2; // the receipts for the checkpoints of another root must not count
            changes = current;
        }
        table.issued(++id, changes);
        issuedAt = context.now();
        isUnsent = true;
        schedule();
    }

    /// Whether the log has not grown. More trimmed gaps only shorten the confirmations, so they need no checkpoint.
    private boolean canWait(Mark mark) {
        Mark last = marks.get(mark.origin());
        return last != null && last.upTo().equals(mark.upTo()) && last.gapsUpTo() <= mark.gapsUpTo();
    }

    /// Ensures that a checkpoint contains this record. Returns the time at which its confirmations are due.
    long requestFor(OriginLog log, long number) {
        if (role != Role.ROOT || children.isEmpty()) {
            return Long.MIN_VALUE;
        }
        Mark mark = marks.get(log.origin());
        if (!table.isEmpty() && mark != null && mark.upTo().number() >= number) {
            return issuedAt + ROUND_NANOS;
        }
        nextScan = Math.min(nextScan, Math.max(context.now(), issuedAt + MIN_INTERVAL_NANOS));
        return nextScan + ROUND_NANOS;
    }

    // --- the other members

    /// Returns whether this node has to confirm the checkpoint.
    boolean received(Link link, Message.Checkpoint checkpoint) {
        followTree();
        if (link != parent || role != Role.CHILD && !(role == Role.WAITING && checkpoint.isComplete())) {
            return false;
        }
        role = Role.CHILD;
        id = checkpoint.id();
        if (checkpoint.isComplete()) {
            replaceAll(checkpoint.marks());
        } else {
            checkpoint.marks().forEach(this::put);
        }
        if (marks.size() > Logs.MAX_ORIGINS) {
            become(Role.NONE); // no honest root has so many logs
            return false;
        }
        isUnsent = true;
        schedule();
        return true;
    }

    /// Returns the changes.
    private List<Mark> replaceAll(List<Mark> all) {
        List<Mark> changes = new ArrayList<>(all.stream().filter(this::put).toList());
        if (marks.size() > all.size()) {
            Set<Origin> obsolete = new LinkedHashSet<>(marks.keySet());
            all.forEach(mark -> obsolete.remove(mark.origin()));
            obsolete.stream()
                    .map(origin -> new Mark(origin, Position.START, 0))
                    .filter(this::put)
                    .forEach(changes::add);
        }
        return changes;
    }

    /// Returns whether the mark is new.
    private boolean put(Mark mark) {
        boolean isNew =
                mark.isRemoval() ? marks.remove(mark.origin()) != null : !mark.equals(marks.put(mark.origin(), mark));
        if (isNew && !informed.isEmpty()) {
            unsent.put(mark.origin(), mark);
        }
        return isNew;
    }

    private void schedule() {
        sendAt = Math.min(sendAt, Math.max(context.now(), sentAt + PAUSE_NANOS));
    }

    private void send() {
        sendAt = Context.NEVER;
        if (role != Role.CHILD && table.isEmpty()) {
            return; // the next checkpoint schedules the message again
        }
        sentAt = context.now();
        if (isUnsent) {
            context.send(List.copyOf(informed), new Message.Checkpoint(id, false, List.copyOf(unsent.values())));
        }
        isUnsent = false;
        unsent.clear();
        List<Link> others = children.stream().filter(informed::add).toList();
        if (!others.isEmpty()) {
            context.send(others, new Message.Checkpoint(id, true, List.copyOf(marks.values())));
        }
    }

    // --- queries

    /// Whether [#id] and [#marks] are those of the current parent.
    boolean isCurrent() {
        return role == Role.CHILD && parent == routes.parent();
    }

    long id() {
        return id;
    }

    Collection<Mark> marks() {
        return marks.values();
    }

    @Nullable
    Mark mark(Origin origin) {
        return marks.get(origin);
    }

    @Override
    public long alarm() {
        return Math.min(nextScan, sendAt);
    }
}
