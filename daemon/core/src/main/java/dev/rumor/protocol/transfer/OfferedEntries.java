package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message.EntryId;
import dev.rumor.protocol.message.Message.EntryIds;
import dev.rumor.protocol.offers.Requests;
import dev.rumor.protocol.routing.Paths;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Describes the entries of the member list to [Requests].
@NullMarked
record OfferedEntries(Context context, Membership membership, Links links, Paths paths)
        implements Requests.Facts<Link, EntryId> {

    private static final long PATIENCE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long PATIENCE_IN_OVERLOAD_NANOS = Duration.ofSeconds(8).toNanos();

    static EntryId idOf(Entry entry) {
        return new EntryId(
                entry.origin(), entry instanceof Member member ? member.version() : 0, (int) entry.contentHash());
    }

    @Override
    public Object keyOf(EntryId id) {
        return id.origin();
    }

    /// This node also lacks the entry of a member that it has removed. With security, it has to see that entry, because
    /// the peer disputes the removal.
    @Override
    public boolean lacks(EntryId id) {
        boolean isOutdated = id.version() > 0 && id.version() < membership.versionOf(id.origin());
        return !isOutdated
                && membership.entriesOf(id.origin()).stream()
                        .noneMatch(each -> idOf(each).equals(id));
    }

    @Override
    public long patience() {
        return paths.isOverloaded() ? PATIENCE_IN_OVERLOAD_NANOS : PATIENCE_NANOS;
    }

    @Override
    public boolean isConnected(Link link) {
        return links.get(link.id()) == link;
    }

    /// A flood of records must not hold back the member list.
    @Override
    public boolean isFull(Link link) {
        return false;
    }

    @Override
    public void request(Link link, List<EntryId> ids) {
        context.send(link, new EntryIds(true, ids));
    }
}
