package dev.rumor.protocol.links;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.origins.Directory;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Lets a host read the current member list. Unlike `Status`, it copies nothing.
public final class KnownMembers {

    /// @param origin differs from that of a log that was moved to a branch
    /// @param key empty without security
    public record Writer(Origin origin, String key) {}

    private final Directory directory;
    private final Membership membership;
    private final Links links;

    public KnownMembers(Directory directory, Membership membership, Links links) {
        this.links = links;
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

    public List<Member> all() {
        return membership.all();
    }

    public Collection<Removal> removals() {
        return membership.removals();
    }

    /// The current or former member that has written the records of this log.
    public Optional<Writer> writerOf(Origin log) {
        return Optional.ofNullable(membership.writerOf(log)).map(each -> new Writer(each, membership.keyOf(each)));
    }

    /// Whether the origin is this node, a member, or a removed member.
    public boolean contains(Origin origin) {
        return directory.isOwn(origin) || membership.get(origin) != null || membership.removal(origin) != null;
    }

    /// Whether the peer of this link has completed its handshake.
    public boolean isAccepted(long link) {
        return links.get(link) != null;
    }

    /// The accepted links.
    public List<Long> links() {
        return links.all().stream().map(Link::id).toList();
    }

    /// Whether the list has no member with another name than this node.
    public boolean isAlone() {
        return membership.all().stream().allMatch(each -> each.name().equals(self().name()));
    }
}
