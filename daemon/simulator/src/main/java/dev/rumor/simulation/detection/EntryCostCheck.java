package dev.rumor.simulation.detection;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Limits the copies of member entries under any faults, from the cluster version 0.6 on. On average, a process may
/// get each entry that is sent to it [#MAX_COPIES] times.
///
/// A joining node gets the complete list from each of its seeds, so such a list does not count. Neither do the entries
/// of a removal: each peer confirms it, together with the successor that proves it, or disputes it.
final class EntryCostCheck {

    private static final int MAX_COPIES = 2;
    private static final Duration PERIOD = Duration.ofSeconds(16);

    private final int members;
    private final Consumer<String> violations;
    private final Set<Origin> removed = new HashSet<>();

    /// The entries that were sent to each process in this period.
    private final Map<ProcessView, Set<Member>> sent = new HashMap<>();

    private long entries;
    private long copies;
    private long periodStart;

    EntryCostCheck(int members, Consumer<String> violations) {
        this.members = members;
        this.violations = violations;
    }

    void sent(ProcessView receiver, Message.Entries message) {
        Set<String> replaced = new HashSet<>();
        for (Entry entry : message.entries()) {
            if (entry instanceof Removal) {
                removed.add(entry.origin());
                replaced.add(entry.origin().name());
            }
        }
        for (Entry entry : message.isComplete() ? List.<Entry>of() : message.entries()) {
            if (entry instanceof Member member
                    && !removed.contains(member.origin())
                    && !replaced.contains(member.name())) {
                copies++;
                entries += sent.computeIfAbsent(receiver, _ -> new HashSet<>()).add(member) ? 1 : 0;
            }
        }
    }

    void check(long now) {
        if (now - periodStart < PERIOD.toNanos()) {
            return;
        }
        // The average of a few entries says little: a link that breaks loses the copy, and the next link repeats it.
        if (copies > MAX_COPIES * (entries + members)) {
            violations.accept("the members get " + copies + " copies of " + entries + " entries, but the limit is "
                    + MAX_COPIES + " of each");
        }
        sent.clear();
        entries = 0;
        copies = 0;
        periodStart = now;
    }
}
