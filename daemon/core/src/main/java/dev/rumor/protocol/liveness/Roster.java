package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import java.util.List;

/// The member list, as far as the failure detector needs it.
public interface Roster {

    /// All members with another name than this node.
    List<Member> others();

    /// The number of members, including this node.
    int memberCount();

    /// The version of this member's entry; 0 if it is not a member.
    long versionOf(Origin origin);

    /// Changes when a member is added or removed.
    int listVersion();

    default boolean isMember(Origin origin) {
        return versionOf(origin) != 0;
    }
}
