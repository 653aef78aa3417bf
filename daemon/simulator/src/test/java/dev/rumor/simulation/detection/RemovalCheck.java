package dev.rumor.simulation.detection;

import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedHost;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Checks that a minority never removes a durable member because of its absence.
final class RemovalCheck {

    private final List<SimulatedHost> hosts;
    private final Contacts contacts;
    private final Consumer<String> violations;

    /// Only the first node decides. The others merge its removal.
    private final Set<Origin> removed = new HashSet<>();

    RemovalCheck(List<SimulatedHost> hosts, Contacts contacts, Consumer<String> violations) {
        this.hosts = hosts;
        this.contacts = contacts;
        this.violations = violations;
    }

    /// Call this while the view of the judge still contains the member.
    void removed(ProcessView judge, Origin origin, long now) {
        List<Member> members =
                judge.verdicts().stream().map(ProcessView.Verdict::member).toList();
        boolean needsMajority = members.stream().anyMatch(each -> each.origin().equals(origin) && needsMajority(each));
        if (!removed.add(origin) || !needsMajority) {
            return;
        }
        BitSet partners = contacts.findPartners(now)[judge.host.number()];
        List<String> reached =
                partners.stream().mapToObj(each -> hosts.get(each).name()).toList();
        long count =
                members.stream().filter(each -> reached.contains(each.name())).count();
        // Several members can be removed in one event, and each removal makes the cluster smaller.
        long remaining = members.stream()
                .filter(each -> each.origin().equals(origin)
                        || !removed.contains(each.origin())
                        || reached.contains(each.name()))
                .count();
        if (2 * count <= remaining) {
            violations.accept(judge.host + " removes " + origin + ", but reaches only " + reached + " of " + remaining
                    + " members");
        }
    }

    private static boolean needsMajority(Member member) {
        return !member.isEphemeral() && !member.details().has(Details.STOPPED);
    }
}
