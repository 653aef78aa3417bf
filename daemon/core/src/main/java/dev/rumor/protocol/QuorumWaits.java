package dev.rumor.protocol;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The clients that wait until a quorum has stored their records.
@NullMarked
final class QuorumWaits {

    /// A client waits until the quorum has stored all records of the log up to this number.
    private record Wait(long request, OriginLog log, long number, Quorum quorum) {}

    private final Context context;
    private final Membership membership;

    private final Map<Long, Wait> waits = new LinkedHashMap<>();

    QuorumWaits(Context context, Membership membership) {
        this.context = context;
        this.membership = membership;
    }

    /// Confirms the request when the quorum has stored the records up to this number.
    ///
    /// @return false if the request is confirmed already
    boolean add(long request, OriginLog log, long number, Quorum quorum) {
        if (quorum.equals(Quorum.ONE)) {
            context.add(new Effect.Confirm(request));
            return false;
        }
        waits.put(request, new Wait(request, log, number, quorum));
        log.waits++;
        log.urgentUpTo = number;
        return true;
    }

    /// The last records of a log have moved to another one, with the clients that wait for them.
    void moved(OriginLog from, OriginLog to) {
        waits.replaceAll((request, wait) -> {
            if (wait.log != from || wait.number <= to.positions.begin().number()) {
                return wait;
            }
            from.waits--;
            to.waits++;
            return new Wait(request, to, wait.number, wait.quorum);
        });
    }

    void cancel(long request) {
        Wait wait = waits.remove(request);
        if (wait != null) {
            wait.log.waits--;
        }
    }

    /// The number of requests that wait for their confirmation.
    int size() {
        return waits.size();
    }

    /// @param stored how far each active member has stored the log, in ascending order; null if another node
    ///     collects the receipts
    void confirm(OriginLog log, @Nullable List<Long> stored) {
        if (log.waits == 0) {
            return;
        }
        // A member that has skipped trimmed records sends the same receipt as one that has stored them.
        long unprovable = Math.max(log.lastBeforeGap, log.positions.begin().number());
        waits.values().removeIf(wait -> {
            boolean isConfirmed = wait.log == log && wait.number > unprovable && isReached(wait, stored);
            if (isConfirmed) {
                log.waits--;
                context.add(new Effect.Confirm(wait.request));
            }
            return isConfirmed;
        });
    }

    private boolean isReached(Wait wait, @Nullable List<Long> stored) {
        int size = wait.quorum.size(membership.activeMembers());
        if (stored != null) {
            return size <= stored.size() && stored.get(stored.size() - size) >= wait.number;
        }
        if (membership.activeMembers() == 0) {
            return false; // this node does not know the size of the quorum yet
        }
        OriginLog log = wait.log;
        boolean isCommitted = size <= log.committedMembers && log.committed >= wait.number;
        boolean isMajority = size <= log.majorityMembers && log.majority >= wait.number;
        return isCommitted || isMajority && wait.quorum.kind() != Quorum.Kind.ALL;
    }
}
