package dev.rumor.simulation.detection;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Limits the copies of member entries under any faults. On average,
/// a process may get each entry [#MAX_COPIES] times.
///
/// Three kinds of entries are no copies. A joining node gets the complete list from each of its seeds. Each peer
/// confirms a removal, together with the successor that proves it. And a node asks again for an entry that it has not
/// accepted, because the proof can have arrived since.
final class EntryCostCheck {

    private static final int MAX_COPIES = 2;
    private static final Duration PERIOD = Duration.ofSeconds(16);

    private final int members;
    private final Consumer<String> violations;

    /// The entries that have arrived at each process in this period.
    private final Map<ProcessView, Set<Member>> arrived = new HashMap<>();

    private long entries;
    private long copies;
    private long periodStart;

    EntryCostCheck(int members, Consumer<String> violations) {
        this.members = members;
        this.violations = violations;
    }

    /// Call this after the process has handled the message.
    void received(ProcessView receiver, Message.Entries message) {
        Set<String> replaced = new HashSet<>();
        for (Entry entry : message.entries()) {
            if (entry instanceof Removal) {
                replaced.add(entry.origin().name());
            }
        }
        for (Entry entry : message.isComplete() ? List.<Entry>of() : message.entries()) {
            if (entry instanceof Member member
                    && receiver.lists(member.origin())
                    && !replaced.contains(member.name())) {
                copies++;
                entries +=
                        arrived.computeIfAbsent(receiver, _ -> new HashSet<>()).add(member) ? 1 : 0;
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
        arrived.clear();
        entries = 0;
        copies = 0;
        periodStart = now;
    }
}
