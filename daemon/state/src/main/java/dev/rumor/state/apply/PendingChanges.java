package dev.rumor.state.apply;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Skipped;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Keeps the node from confirming records that the map has not applied. Usually the map applies a record before it
/// is durable, and the node gets no event.
///
/// After a gap, the map must also be saved. A node that restarts alone serves the values up to the gap, and must not
/// have confirmed later ones.
@NullMarked
public final class PendingChanges {

    private final ReplicaContext context;
    private final LogFollower follower;
    private final CommitPlanner commits;

    /// What the node knows about each log for which it waits.
    private final Map<Origin, Event.ChangesPending> pending = new TreeMap<>();

    /// The gaps whose changes the saved map may lack.
    private final Map<Origin, Skipped> unsaved = new TreeMap<>();

    /// The gaps that the map had filled when it requested the commit with this number.
    private final Map<Origin, Skipped> saving = new TreeMap<>();

    private long commit;

    public PendingChanges(ReplicaContext context, LogFollower follower, CommitPlanner commits) {
        this.commits = commits;
        this.context = context;
        this.follower = follower;
    }

    public void stored(Event.Stored stored) {
        Origin origin = stored.origin();
        long upTo = Math.min(stored.upTo().number(), follower.available(origin)); // a branch can have moved records
        if (applied(origin) >= upTo) {
            return;
        }
        follower.extended(origin, upTo); // repeats a read that has failed
        Event.ChangesPending known = pending.get(origin);
        Event.ChangesPending event =
                new Event.ChangesPending(origin, applied(origin), Math.max(upTo, known == null ? 0 : known.upTo()));
        pending.put(origin, event);
        context.emit(new ReplicaEffect.Precede(event));
    }

    private long applied(Origin origin) {
        Skipped gap = unsaved.get(origin);
        return Math.min(follower.position(origin), gap == null ? Long.MAX_VALUE : gap.after());
    }

    /// A node that restarts serves the keys before a gap, so it must not confirm the stored records after it.
    public void start(Origin origin) {
        long applied = follower.position(origin);
        long readable = Math.max(applied, follower.readableAfter(origin, applied));
        long upTo = follower.available(origin);
        if (readable < upTo) {
            unsaved.put(origin, new Skipped(readable, upTo));
            Event.ChangesPending event = new Event.ChangesPending(origin, applied, upTo);
            pending.put(origin, event);
            context.post(event);
        }
    }

    public void skipped(Origin origin, Gap gap) {
        unsaved.merge(origin, new Skipped(gap.after().number(), gap.upTo().number()), Skipped::with);
    }

    private void saveFilledGaps() {
        if (saving.isEmpty()) {
            saving.putAll(unsaved);
            saving.entrySet()
                    .removeIf(each -> context.map().applied(each.getKey())
                            < each.getValue().upTo());
            commit = saving.isEmpty() ? 0 : commits.request();
        }
        if (!saving.isEmpty() && commits.isDurable(commit)) {
            saving.forEach(unsaved::remove);
            saving.clear();
            saveFilledGaps();
        }
    }

    /// The node divides its log in the same way.
    public void moved(Origin from, long after, Origin to) {
        unsaved.remove(from);
        Event.ChangesPending known = pending.get(from);
        if (known != null) {
            pending.put(from, new Event.ChangesPending(from, 0, Math.min(after, known.upTo())));
            pending.put(to, new Event.ChangesPending(to, 0, known.upTo()));
        } else {
            // The node can have divided its log before it got the last report, which names only the former origin.
            pending.put(to, new Event.ChangesPending(to, 0, follower.available(from)));
        }
    }

    public void forgotten(Origin origin) {
        pending.remove(origin);
        unsaved.remove(origin);
    }

    public void reportProgress() {
        if (!unsaved.isEmpty()) {
            saveFilledGaps();
        }
        if (pending.isEmpty()) {
            return;
        }
        pending.replaceAll((origin, known) -> {
            long applied = applied(origin);
            if (applied > known.applied()) {
                context.post(new Event.ChangesApplied(origin, applied));
            }
            return new Event.ChangesPending(origin, applied, known.upTo());
        });
        pending.values().removeIf(each -> each.applied() >= each.upTo());
    }
}
