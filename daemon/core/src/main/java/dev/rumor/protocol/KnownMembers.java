package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import java.util.Optional;

/// Lets a host read the current member list. Unlike [Status], it copies nothing.
public final class KnownMembers {

    private final Directory directory;
    private final Membership membership;

    KnownMembers(Directory directory, Membership membership) {
        this.directory = directory;
        this.membership = membership;
    }

    /// The origin of this node, which must have started.
    public Origin self() {
        return directory.origin();
    }

    /// The newest member with this name.
    public Optional<Member> named(String name) {
        return Optional.ofNullable(membership.get(name));
    }

    /// Whether the origin is this node, a member, or a removed member.
    public boolean contains(Origin origin) {
        return directory.isOwn(origin) || membership.get(origin) != null || membership.removal(origin) != null;
    }

    /// Whether the list has no member with another name than this node.
    public boolean isAlone() {
        return membership.all().stream().allMatch(each -> each.name().equals(self().name()));
    }
}
