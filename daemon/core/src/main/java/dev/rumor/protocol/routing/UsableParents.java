package dev.rumor.protocol.routing;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The older members that have an address and are not missing, the oldest one first.
///
/// The number of failures grows with the cluster, so a failure must not cost time for each member. An instance is valid
/// until [Membership#ranked] changes.
@NullMarked
final class UsableParents {

    private final Membership membership;
    private final List<Member> older;
    private final List<Member> usable;
    private Set<Origin> missing = new LinkedHashSet<>();

    /// @param older the first members of [Membership#ranked]
    UsableParents(Membership membership, List<Member> older) {
        this.membership = membership;
        this.older = older;
        this.usable = new ArrayList<>(older);
        usable.removeIf(each -> each.addresses().isEmpty());
    }

    /// The result is valid until the next call.
    List<Member> without(Set<Origin> nowMissing) {
        missing.stream().filter(each -> !nowMissing.contains(each)).forEach(this::add);
        nowMissing.stream().filter(each -> !missing.contains(each)).forEach(this::remove);
        missing = nowMissing;
        return usable;
    }

    private void add(Origin origin) {
        Member member = membership.get(origin);
        if (member != null && !member.addresses().isEmpty() && indexIn(older, member) >= 0) {
            usable.add(-indexIn(usable, member) - 1, member);
        }
    }

    private void remove(Origin origin) {
        Member member = membership.get(origin);
        int index = member == null ? -1 : indexIn(usable, member);
        if (index >= 0) {
            usable.remove(index);
        }
    }

    private int indexIn(List<Member> members, Member member) {
        return Collections.binarySearch(members, member, membership.rankOrder());
    }
}
