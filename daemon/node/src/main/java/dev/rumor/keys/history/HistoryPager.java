package dev.rumor.keys.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.NodeException;
import dev.rumor.client.Author;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.RecordId;
import dev.rumor.client.internal.Contents;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.KeyTimeline;
import dev.rumor.state.history.Revision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Selects a page of the history. It has only this page in memory, however many keys there are.
public final class HistoryPager {

    private static final int MAX_BYTES = 512 << 10;

    /// The newest first.
    private record Place(long timestamp, String key) {

        static final Comparator<Place> ORDER =
                Comparator.comparingLong(Place::timestamp).reversed().thenComparing(Place::key);

        static Place parse(String page) {
            try {
                String[] parts = new String(Base64.getUrlDecoder().decode(page), UTF_8).split(" ", 2);
                return new Place(Long.parseLong(parts[0]), parts[1]);
            } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
                throw new NodeException(ErrorCode.INVALID, "invalid page: use the value 'next' of the previous page");
            }
        }

        String encode() {
            byte[] text = (timestamp + " " + key).getBytes(UTF_8);
            return Base64.getUrlEncoder().withoutPadding().encodeToString(text);
        }
    }

    private record Found(
            Revision revision, boolean followsGap, @Nullable Revision next, boolean isRevert) {}

    private final HistoryQuery query;
    private final Place after;

    /// @throws NodeException if the query is invalid
    public HistoryPager(HistoryQuery query) {
        if (query.limit() < 1 || query.limit() > HistoryQuery.MAX_LIMIT) {
            throw new NodeException(
                    ErrorCode.INVALID, "the limit must be 1 to " + HistoryQuery.MAX_LIMIT + ", not " + query.limit());
        }
        this.query = query;
        this.after = query.page().isEmpty() ? new Place(Long.MAX_VALUE, "") : Place.parse(query.page());
    }

    public HistoryPage read(HistoryView view, Predicate<String> mayRead) {
        TreeMap<Place, Found> newest = new TreeMap<>(Place.ORDER);
        long begins = view.horizon();
        for (KeyTimeline key = view.next(); key != null; key = view.next()) {
            if (mayRead.test(key.key())) {
                begins = Math.max(query.isPrefix() ? begins : 0, key.begins());
                collect(key, newest);
            }
        }
        List<HistoryEntry> entries = new ArrayList<>();
        Place last = after;
        long bytes = 0;
        for (Map.Entry<Place, Found> each : newest.entrySet()) {
            Found found = each.getValue();
            bytes += found.revision().size(each.getKey().key());
            if (entries.size() == query.limit() || bytes > MAX_BYTES && !entries.isEmpty()) {
                break;
            }
            last = each.getKey();
            entries.add(entry(last.key(), found));
        }
        return new Contents.OfHistoryPage(
                        entries,
                        entries.size() < newest.size() ? last.encode() : "",
                        begins == 0 || Instant.ofEpochMilli(begins).isBefore(query.since())
                                ? Optional.empty()
                                : Optional.of(Instant.ofEpochMilli(begins)))
                .result();
    }

    /// Keeps one more than the limit, which shows that another page follows.
    private void collect(KeyTimeline key, TreeMap<Place, Found> newest) {
        long order = Long.MAX_VALUE;
        for (int k = key.all().size() - 1; k >= 0; k--) {
            Revision each = key.all().get(k);
            order = Math.min(order - 1, each.timestamp()); // a rollout can lose against an older write
            boolean isFull = newest.size() > query.limit();
            if (each.isMissing() || isFull && order < newest.lastKey().timestamp()) {
                continue;
            }
            Place place = new Place(order, key.key());
            if (Place.ORDER.compare(place, after) > 0 && matches(each)) {
                Revision next = k + 1 < key.all().size() ? key.all().get(k + 1) : null;
                newest.put(
                        place,
                        new Found(
                                each,
                                key.unknownBefore(k) > 0,
                                next,
                                each.isRevert() || isCurrentRevert(key.entry(), each)));
                if (isFull) {
                    newest.pollLastEntry();
                }
            }
        }
    }

    /// Before release 0.8, only the map had the mark of a revert.
    private static boolean isCurrentRevert(@Nullable KeyEntry current, Revision write) {
        return current != null
                && current.version().isSameWrite(write.version())
                && current.attributes().isRevert();
    }

    private static Optional<Author> author(Revision write) {
        return new Authorship(write.author(), "").author();
    }

    static RecordId id(Revision write) {
        return RecordId.parse(write.version().id().toString());
    }

    private static HistoryEntry entry(String key, Found found) {
        Revision write = found.revision();
        Optional<Instant> expires = Optional.of(write.lifetime().expiresMillis())
                .filter(each -> each != Lifetime.NEVER)
                .map(Instant::ofEpochMilli);
        byte[] bytes = write.hasValue() ? write.value().read() : null;
        return new Contents.OfHistoryEntry(
                        new Contents.OfKeyValue(
                                        key,
                                        bytes,
                                        id(write),
                                        Instant.ofEpochMilli(write.millis()),
                                        expires,
                                        write.lifetime().isWhileUp(),
                                        KeyAttributes.NONE
                                                .withFlags(write.flags())
                                                .withRevert(found.isRevert())
                                                .withLate(write.isLate()))
                                .result(),
                        author(write),
                        write.message(),
                        found.followsGap(),
                        found.next() != null && write.isLostTo(found.next()))
                .result();
    }

    private boolean matches(Revision write) {
        return (query.since().equals(Instant.EPOCH)
                        || !Instant.ofEpochMilli(write.millis()).isBefore(query.since()))
                && (query.author().isEmpty()
                        || query.author().equals(author(write).map(Author::name)));
    }
}
