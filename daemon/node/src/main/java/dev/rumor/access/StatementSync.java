package dev.rumor.access;

import static dev.rumor.wire.questions.AccessCodec.BUCKETS;

import dev.rumor.client.security.AccessStatement;
import dev.rumor.wire.questions.AccessCodec;
import dev.rumor.wire.questions.AccessCodec.Announcement;
import dev.rumor.wire.questions.AccessCodec.Page;
import dev.rumor.wire.questions.AccessCodec.Pull;
import dev.rumor.wire.questions.AccessCodec.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Compares the statements with the linked members. A node announces its hash on each new link and after each change,
/// and pulls once for each announcement of another hash. So an idle cluster sends nothing, even if its members accept
/// different statements.
final class StatementSync {

    /// A page ends with the bucket that reaches this size.
    private static final int PAGE_STATEMENTS = 1_024;
    /// The same for the buckets that the receiver lacks, because its event loop verifies each of their statements.
    private static final int NEW_STATEMENTS = 64;
    /// A node pulls from one member at a time, because most have the same news. A slow member delays the next pull
    /// only by this time.
    private static final Duration TURN = Duration.ofMillis(500);

    interface Owner {

        void send(List<Long> links, Step step);

        void schedule(Duration delay, Runnable task);

        void received(List<AccessStatement> statements, String member);

        /// This node has seen all statements that a ready member has announced.
        void caughtUp();
    }

    private static final class Peer {

        final long link;
        final String name;
        Announcement last = Announcement.NONE;
        boolean hasAnnounced;
        /// The first bucket of the unanswered pull, or -1.
        int position = -1;

        Peer(long link, String name) {
            this.link = link;
            this.name = name;
        }
    }

    private final StatementSet statements;
    private final Owner owner;
    private final Map<Long, Peer> peers = new HashMap<>();
    /// The members with an announcement for which no pull has started, in the order of their turns.
    private final Set<Peer> due = new LinkedHashSet<>();

    private Announcement own = Announcement.NONE;
    private boolean isReady;
    private boolean hasAdmin;
    private int distance = AccessCodec.NO_DISTANCE;
    private @Nullable Peer current;
    private long turn;

    StatementSync(StatementSet statements, Owner owner) {
        this.statements = statements;
        this.owner = owner;
    }

    /// Whether the statements of a ready member can reach this node. If that member stops, the distances of the waiting
    /// members grow to the limit, so they do not wait for each other.
    boolean knowsOfReadyMember() {
        return distance < AccessCodec.NO_DISTANCE;
    }

    /// Whether there are links, and each has brought an announcement.
    boolean hasHeardAll() {
        return !peers.isEmpty() && peers.values().stream().allMatch(each -> each.hasAnnounced);
    }

    boolean differsFromReadyMember() {
        String hash = statements.hash();
        return peers.values().stream()
                .anyMatch(each -> each.last.isReady() && !each.last.hash().equals(hash));
    }

    /// @param pullsAtOnce whether the node serves clients already. Its pull then precedes its requests for records, so
    ///     the revocations that it has missed arrive before the values that were written after them
    void linked(long link, String member, boolean pullsAtOnce) {
        Peer peer = new Peer(link, member);
        if (peers.putIfAbsent(link, peer) == null) {
            owner.send(List.of(link), own);
            if (pullsAtOnce) {
                pull(peer, 0);
            }
        }
    }

    void unlinked(long link) {
        Peer peer = peers.remove(link);
        if (peer != null) {
            due.remove(peer);
            endTurn(peer);
            updateDistance();
        }
    }

    /// Call this method after each change of the statements.
    ///
    /// @param canVerify whether the node has an admin. Without one, it cannot pass statements on
    void announce(boolean hasStatements, boolean canVerify) {
        isReady = hasStatements;
        hasAdmin = canVerify;
        Announcement next = Announcement.NONE;
        if (hasAdmin) {
            next = isReady ? new Announcement(statements.hash(), 0) : new Announcement("", distance);
        }
        if (!next.equals(own)) {
            own = next;
            owner.send(List.copyOf(peers.keySet()), own);
        }
    }

    /// The node may now accept statements that it has refused.
    void compareAgain() {
        peers.values().stream().filter(each -> each.last.isReady()).forEach(due::add);
        startTurn();
    }

    void received(long link, Step step) {
        Peer peer = peers.get(link);
        if (peer != null) {
            switch (step) {
                case Announcement announcement -> note(peer, announcement);
                case Pull pull -> owner.send(List.of(link), page(pull));
                case Page page -> take(peer, page);
            }
        }
    }

    private void note(Peer peer, Announcement announcement) {
        boolean isPulled = !peer.hasAnnounced && peer.position >= 0;
        peer.last = announcement;
        peer.hasAnnounced = true;
        if (announcement.isReady() && !isPulled) {
            due.add(peer);
            startTurn();
        } else {
            due.remove(peer);
        }
        updateDistance();
    }

    private void updateDistance() {
        if (!isReady) {
            distance = peers.values().stream()
                    .mapToInt(each -> each.last.distance() + 1)
                    .reduce(AccessCodec.NO_DISTANCE, Math::min);
            announce(false, hasAdmin);
        }
    }

    private void startTurn() {
        String hash = current == null && !due.isEmpty() ? statements.hash() : "";
        for (Peer peer : List.copyOf(due)) {
            if (current == null && peer.position < 0 && due.remove(peer)) {
                if (peer.last.hash().equals(hash)) {
                    owner.caughtUp();
                } else {
                    current = peer;
                    long started = ++turn;
                    owner.schedule(TURN, () -> {
                        if (turn == started) {
                            endTurn(peer);
                        }
                    });
                    pull(peer, 0);
                }
            }
        }
    }

    private void endTurn(Peer peer) {
        if (current == peer) {
            current = null;
        }
        startTurn();
    }

    private void pull(Peer peer, int fromBucket) {
        peer.position = fromBucket;
        owner.send(List.of(peer.link), new Pull(fromBucket, statements.bucketHashes()));
    }

    private Page page(Pull pull) {
        List<Long> hashes = statements.bucketHashes();
        List<AccessStatement> page = new ArrayList<>();
        int next = pull.fromBucket();
        for (int news = 0; next < BUCKETS && page.size() < PAGE_STATEMENTS && news < NEW_STATEMENTS; next++) {
            if (!hashes.get(next).equals(pull.hashes().get(next))) {
                page.addAll(statements.bucket(next));
                news += pull.hashes().get(next) == 0 ? statements.bucket(next).size() : 0;
            }
        }
        return new Page(page, next);
    }

    private void take(Peer peer, Page page) {
        if (peer.position < 0 || page.nextBucket() <= peer.position) {
            return;
        }
        owner.received(page.statements(), peer.name);
        if (page.nextBucket() < BUCKETS) {
            pull(peer, page.nextBucket());
        } else {
            peer.position = -1;
            owner.caughtUp();
            endTurn(peer);
        }
    }
}
