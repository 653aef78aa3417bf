package dev.rumor.protocol.offers;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Requests each offered fact from one peer. Its link can be broken, so the next peer that has offered the fact gets
/// the request a little later.
///
/// @param <P> a link to a peer
/// @param <I> the id of one version of a fact
@NullMarked
public final class Requests<P, I> {

    public interface Facts<P, I> {

        /// All versions of a fact have equal keys. A peer answers with its newest version.
        Object keyOf(I id);

        boolean lacks(I id);

        /// How long a peer has for its answer at the moment, in nanoseconds.
        long patience();

        boolean isConnected(P peer);

        /// Whether the peer gets no request at the moment.
        boolean isFull(P peer);

        void request(P peer, List<I> ids);
    }

    /// Twice the limit of the member list.
    private static final int MAX_OPEN = 40_000;

    private record Offer<P, I>(P peer, I id) {}

    /// @param waiting the offers for the same key that have arrived before the answer, one of each peer
    private record Request<P, I>(Offer<P, I> offer, long sentAt, List<Offer<P, I>> waiting) {}

    private final Facts<P, I> facts;

    /// The oldest request is the first one.
    private LinkedHashMap<Object, Request<P, I>> open = new LinkedHashMap<>();

    public Requests(Facts<P, I> facts) {
        this.facts = facts;
    }

    /// @param ids of facts that this node lacks
    public void offered(P peer, List<I> ids, long now) {
        List<I> wanted = new ArrayList<>();
        for (I id : ids) {
            Object key = facts.keyOf(id);
            Request<P, I> request = open.get(key);
            if (request != null && canHelp(request.offer)) {
                replaceOffer(request.waiting, new Offer<>(peer, id));
                continue;
            }
            wanted.add(id);
            if (open.size() < MAX_OPEN) {
                note(key, new Offer<>(peer, id), request == null ? new ArrayList<>() : request.waiting, now);
            }
        }
        send(peer, wanted);
    }

    private boolean canHelp(Offer<P, I> offer) {
        return facts.lacks(offer.id) && facts.isConnected(offer.peer);
    }

    private void replaceOffer(List<Offer<P, I>> waiting, Offer<P, I> offer) {
        waiting.removeIf(each -> each.peer == offer.peer);
        waiting.add(offer);
    }

    private void note(Object key, Offer<P, I> asked, List<Offer<P, I>> waiting, long now) {
        if (facts.isFull(asked.peer)) {
            replaceOffer(waiting, asked);
        }
        open.putLast(key, new Request<>(asked, now, waiting));
    }

    /// Call this after the node has used or refused the facts with these keys. If it still lacks an offered version, it
    /// asks the next peer at once.
    public void arrived(P peer, List<?> keys, long now) {
        Map<P, List<I>> wanted = new LinkedHashMap<>();
        for (int k = 0; k < keys.size() && !open.isEmpty(); k++) {
            Request<P, I> request = open.get(keys.get(k));
            if (request != null && (request.offer.peer == peer || !facts.lacks(request.offer.id))) {
                chooseNext(keys.get(k), request, wanted, now);
            }
        }
        wanted.forEach(this::send);
    }

    /// Passes on the requests whose answers are overdue.
    public void run(long now) {
        Map<P, List<I>> wanted = new LinkedHashMap<>();
        while (now >= alarm()) {
            Map.Entry<Object, Request<P, I>> oldest = open.firstEntry();
            chooseNext(oldest.getKey(), oldest.getValue(), wanted, now);
        }
        wanted.forEach(this::send);
    }

    private void chooseNext(Object key, Request<P, I> ended, Map<P, List<I>> wanted, long now) {
        ended.waiting.removeIf(each -> !canHelp(each));
        if (ended.waiting.isEmpty()) {
            open.remove(key);
            open = open.isEmpty() ? new LinkedHashMap<>() : open; // an empty map would keep its largest table
        } else {
            Offer<P, I> next = ended.waiting.removeFirst();
            wanted.computeIfAbsent(next.peer, _ -> new ArrayList<>()).add(next.id);
            note(key, next, ended.waiting, now);
        }
    }

    private void send(P peer, List<I> ids) {
        if (!ids.isEmpty() && !facts.isFull(peer)) {
            facts.request(peer, ids);
        }
    }

    public long alarm() {
        return open.isEmpty() ? Long.MAX_VALUE : open.firstEntry().getValue().sentAt + facts.patience();
    }
}
