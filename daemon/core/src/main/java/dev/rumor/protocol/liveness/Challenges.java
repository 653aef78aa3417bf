package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashMap;
import java.util.Map;

/// With security: prevents a compromised neighbour from keeping a dead member alive.
///
/// A node that loses a member names the version of that member's report. A running member answers with a newer
/// report, which only it can sign. Until then, the word of its other neighbours only extends the wait.
final class Challenges {

    private record Challenge(long version, long deadline) {}

    private final Clock clock;
    private final Timing timing;
    private final Graph graph;
    private Map<Origin, Challenge> open = new LinkedHashMap<>();
    private int graphVersion = -1;

    Challenges(Clock clock, Timing timing, Graph graph) {
        this.clock = clock;
        this.timing = timing;
        this.graph = graph;
    }

    /// Overrules the reports whose members have not answered. Returns whether this node has to answer itself.
    boolean check(Origin self) {
        if (graphVersion != graph.version()) {
            graphVersion = graph.version();
            collect();
        }
        open.forEach((member, challenge) -> {
            if (clock.now() >= challenge.deadline && !member.equals(self) && isUnanswered(member, challenge.version)) {
                graph.overrule(member);
            }
        });
        open.values().removeIf(challenge -> clock.now() >= challenge.deadline);
        return open.remove(self) != null;
    }

    private void collect() {
        Map<Origin, Challenge> before = open;
        open = new LinkedHashMap<>();
        for (Report report : graph.reports()) {
            for (Contact contact : report.contacts()) {
                if (contact.state() != Report.State.HEARD && isUnanswered(contact.member(), contact.version())) {
                    Challenge known = before.get(contact.member());
                    boolean isSame = known != null && known.version == contact.version();
                    open.put(
                            contact.member(),
                            isSame ? known : new Challenge(contact.version(), clock.now() + timing.broken()));
                }
            }
        }
    }

    private boolean isUnanswered(Origin member, long version) {
        Report newest = graph.newest(member);
        return newest != null && newest.version() == version && graph.isReachable(member);
    }

    void wasLate(long nanos) {
        open.replaceAll((member, each) -> new Challenge(each.version, each.deadline + nanos));
    }
}
