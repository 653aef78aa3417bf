package dev.rumor.protocol.transfer;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.links.Verifier;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.EntryId;
import dev.rumor.protocol.message.Message.EntryIds;
import dev.rumor.protocol.offers.Requests;
import dev.rumor.protocol.routing.Paths;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps the member lists of this node and its peers equal.
///
/// A new entry travels along the routes of the records. A comparison finds the entries that a node has missed. When
/// many members start, each node compares with several peers at the same time, and all of them have its missing
/// entries. So a peer only offers the ids, and the node requests each entry once.
@NullMarked
public final class EntryExchange implements Timed {

    /// A member finds another parent within this time. The rounds find changes that it has missed for longer.
    private static final long MAX_DETACHED_MILLIS = 30_000;

    /// The peer usually has the changes of that time. For more of them, a summary is cheaper.
    private static final int MAX_REPEATED_ENTRIES = 32;

    /// The number of changed members that a node sends without an offer.
    private static final int MAX_PUSHED = 4;

    private final Context context;
    private final Settings settings;
    private final Membership membership;
    private final Links links;
    private final Routing routes;
    private final OfferedEntries offered;
    private final Requests<Link, EntryId> requests;

    /// The link on which each member has arrived that waits for [#forward].
    private Map<Entry, Link> sources = new LinkedHashMap<>();

    public EntryExchange(
            Context context, Settings settings, Membership membership, Links links, Routing routes, Paths paths) {
        this.context = context;
        this.settings = settings;
        this.membership = membership;
        this.links = links;
        this.routes = routes;
        this.offered = new OfferedEntries(context, membership, links, paths);
        this.requests = new Requests<>(offered);
    }

    // --- new links

    /// Compares the lists, unless only recent changes differ. The peer always gets the branches: if it fetched the
    /// records of a branch first, it could not move its own copy of them any more.
    public void linked(Link link) {
        if (!membership.branches().isEmpty()) {
            sendBranches(link);
        }
        if (!settings.hasConnections()) {
            return;
        }
        long hash = link.hello().entries();
        if (!link.isDialler() && hash == 0) {
            sendList(link); // the peer has to know the members before it gets their version vector
        } else if (!link.isDialler() && hash != membership.settledHash()) {
            compare(link);
        }
        if ((link.isDialler() || hash != 0) && !membership.isNew() && membership.get(link.origin()) == null) {
            request(link, List.of(link.origin())); // the records of the peer need its key
        }
    }

    /// With security, a peer accepts a branch only after the removal of its origin.
    private void sendBranches(Link link) {
        List<Entry> entries = new ArrayList<>(membership.branches());
        if (context.hasSecurity()) {
            membership.branches().stream()
                    .map(branch -> membership.removal(branch.origin()))
                    .filter(Objects::nonNull)
                    .forEach(entries::add);
        }
        send(List.of(link), entries);
    }

    /// Offers the last changes to a peer that gets the next ones from this node. The handshake has compared the earlier
    /// ones, but a link to a backup parent has carried none since.
    public void offerRecent(Link link) {
        long missedMillis =
                Math.min(Duration.ofNanos(context.now() - link.connectedAt()).toMillis(), MAX_DETACHED_MILLIS);
        List<Entry> changes = membership.changesAfter(context.wallMillis() - missedMillis - Membership.DELIVERY_MILLIS);
        if (changes.size() > MAX_REPEATED_ENTRIES && routes.isForwarding() && missedMillis > 0) {
            changes = membership.changesAfter(context.wallMillis() - Membership.DELIVERY_MILLIS);
            sendSummary(link, true);
        }
        offer(List.of(link), changes);
    }

    // --- changes

    /// Sends the entries that [Membership#takeUnsent] has returned.
    ///
    /// All peers need a branch before the records that belong to it, and a leaving member waits until all peers
    /// know its removal. A member with the same name travels with them, because its key can prove the removal.
    ///
    /// @param hasMoved whether the entry of this node moves it in the tree. Its peers do not know the new route
    public void forward(List<Entry> entries, boolean hasMoved) {
        Set<String> names = new LinkedHashSet<>(hasMoved ? List.of(settings.name()) : List.of());
        entries.stream()
                .filter(each -> each instanceof Branch || each instanceof Removal)
                .forEach(each -> names.add(each.origin().name()));
        List<Entry> forAll = new ArrayList<>();
        List<Entry> forRoutes = new ArrayList<>();
        entries.forEach(each -> (names.contains(each.origin().name()) ? forAll : forRoutes).add(each));
        send(List.copyOf(links.all()), forAll);
        forwardOnRoutes(forRoutes);
        sources = new LinkedHashMap<>();
    }

    /// No entry returns on the link on which it has arrived.
    private void forwardOnRoutes(List<Entry> entries) {
        BiConsumer<List<Link>, List<Entry>> transfer = hasOtherWay(entries) ? this::offer : this::send;
        List<Link> lackingAll = new ArrayList<>(routes.memberLinks());
        for (Link source : sources.values().stream().distinct().toList()) {
            if (lackingAll.remove(source)) {
                List<Entry> others = new ArrayList<>(entries);
                others.removeIf(each -> sources.get(each) == source);
                transfer.accept(List.of(source), others);
            }
        }
        transfer.accept(lackingAll, entries);
    }

    /// Whether the peers probably get these entries on other links too: they have reached this node outside a tree, or
    /// so many members change that the tree changes too.
    private boolean hasOtherWay(List<Entry> entries) {
        return entries.size() > MAX_PUSHED
                || sources.values().stream().anyMatch(link -> !routes.isForwarding() || !link.isTreeEdge());
    }

    /// Merges the entries of a peer. If they are its complete list, sends back those that the peer lacks.
    public void received(Link link, Message.Entries message, Verifier verifier) {
        // In a mesh with missing links, each hop would otherwise wait for a comparison.
        boolean isForwarded =
                (routes.isForwarding() || !routes.indirectMembers().isEmpty())
                        && routes.memberLinks().stream().anyMatch(other -> other != link);
        verifier.verify(link, message, entry -> {
            boolean isNew = membership.merge(entry, entry instanceof Branch || isForwarded);
            if (isNew && isForwarded && entry instanceof Member) {
                sources.put(entry, link);
            }
        });
        requests.arrived(link, message.entries().stream().map(Entry::origin).toList(), context.now());
        if (message.isComplete()) {
            Map<String, Entry> known = new LinkedHashMap<>();
            message.entries().forEach(entry -> known.put(entry.key(), entry));
            List<Entry> missing = membership.entries();
            missing.removeIf(entry -> isSame(entry, known.get(entry.key())));
            send(List.of(link), missing);
        }
    }

    private static boolean isSame(Entry own, @Nullable Entry other) {
        return own instanceof Removal removal && other instanceof Removal that
                ? removal.withSecondHand(that.isSecondHand()).equals(that)
                : own.equals(other);
    }

    // --- comparisons

    /// The hashes of the two lists differ.
    void compare(Link link) {
        if (beginComparison(link)) {
            sendSummary(link, true);
        }
    }

    private void sendList(Link link) {
        if (beginComparison(link)) {
            context.send(link, new Message.Entries(membership.entries(), true));
        }
    }

    /// Returns false while the peer has time to answer the last comparison.
    private boolean beginComparison(Link link) {
        boolean isDue = link.comparison().maySendMemberList(context.now());
        if (isDue) {
            link.comparison()
                    .memberListSent(context.now(), settings.gossip().interval().toNanos());
        }
        return isDue;
    }

    private Buckets<Entry> buckets() {
        return new Buckets<>(membership.entries(), entry -> Hash.of(entry.origin()), Entry::contentHash);
    }

    private void sendSummary(Link link, boolean isAnswerRequired) {
        context.send(link, buckets().summary(Message.Subject.MEMBERS, isAnswerRequired));
    }

    void received(Link link, Message.Summary summary) {
        offer(List.of(link), buckets().differing(summary));
        if (summary.isAnswerRequired()) {
            sendSummary(link, false);
        }
    }

    // --- offers

    private void offer(List<Link> receivers, List<Entry> entries) {
        if (!entries.isEmpty()) {
            context.send(
                    receivers,
                    new EntryIds(
                            false, entries.stream().map(OfferedEntries::idOf).toList()));
        }
    }

    /// Asks this peer even if another one is about to send these entries. Its answer precedes its later messages.
    void request(Link link, List<Origin> origins) {
        if (settings.hasConnections()) {
            offered.request(
                    link, origins.stream().map(each -> new EntryId(each, 0, 0)).toList());
        }
    }

    public void received(Link link, EntryIds message) {
        if (message.isRequest()) {
            send(
                    List.of(link),
                    message.ids().stream()
                            .map(EntryId::origin)
                            .distinct()
                            .flatMap(origin -> membership.entriesOf(origin).stream())
                            .toList());
        } else {
            requests.offered(link, message.ids().stream().filter(offered::lacks).toList(), context.now());
        }
    }

    private void send(List<Link> receivers, List<Entry> entries) {
        if (!entries.isEmpty()) {
            context.send(receivers, new Message.Entries(entries, false));
        }
    }

    @Override
    public void expired() {
        requests.run(context.now());
    }

    @Override
    public long alarm() {
        return requests.alarm();
    }
}
