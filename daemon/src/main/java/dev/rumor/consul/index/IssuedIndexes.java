package dev.rumor.consul.index;

import java.util.LinkedHashMap;
import java.util.OptionalLong;

/// Remembers which result this daemon has sent with which index, and chooses the index of each answer.
///
/// A client can bring an index of another daemon that is above those of this one. It then gets *raised* indexes,
/// which continue its own and do not affect the counter.
public final class IssuedIndexes {

    /// The index of a request, and its meaning at the arrival of the request.
    ///
    /// @param hash of the result that the client has; empty if this daemon does not remember the index
    /// @param isOwn whether the index was not raised, so that the client can compare it with those of the rows
    public record Position(IndexKind kind, long query, long known, OptionalLong hash, boolean isOwn) {

        public boolean has(ContentVersion version) {
            return hash.isPresent() ? hash.getAsLong() == version.hash() : kind.identifies(known, version);
        }

        /// For a client that has this version.
        public Position at(ContentVersion version) {
            return new Position(kind, query, known, OptionalLong.of(version.hash()), known == version.modified());
        }

        /// Whether the index needs to be raised, although the client may have this version from another daemon.
        public boolean isAheadOf(ContentVersion version) {
            return Long.compareUnsigned(known, version.modified()) > 0;
        }
    }

    /// The rows up to `rowsUpTo` are raised to `rowsTo`, because this daemon cannot know which of them are new for
    /// the client.
    public record Answer(IndexKind kind, long index, long rowsUpTo, long rowsTo) {

        public long ofRow(long modified) {
            return modified > rowsUpTo ? modified : kind.raise(modified, rowsTo);
        }
    }

    private record Issue(long query, long index) {}

    /// A client needs its entry only between an answer and its next request.
    private static final int MAX_ENTRIES = 8192;

    private final LinkedHashMap<Issue, Long> own = new LinkedHashMap<>();

    /// Separate, so that plain reads do not displace them.
    private final LinkedHashMap<Issue, Long> raised = new LinkedHashMap<>();

    /// For the index of raised rows, the unraised index of their result.
    private final LinkedHashMap<Long, Long> raisedRows = new LinkedHashMap<>();

    /// @param query a hash of the question. A collision only causes an early answer
    public synchronized Position find(IndexKind kind, long query, long known) {
        if (known == 0) {
            return new Position(kind, query, 0, OptionalLong.empty(), false);
        }
        Issue issue = new Issue(query, known);
        Long ofRaised = raised.get(issue);
        Long hash = ofRaised == null ? own.get(issue) : ofRaised;
        return new Position(
                kind,
                query,
                known,
                hash == null ? OptionalLong.empty() : OptionalLong.of(hash),
                hash != null && ofRaised == null);
    }

    public synchronized boolean isRaised(long query, long index) {
        return raised.containsKey(new Issue(query, index));
    }

    /// Whether a key is unchanged since it was sent with this index, alone or as a raised row of a list.
    public synchronized boolean isCurrent(IndexKind kind, long query, long index, ContentVersion key) {
        return find(kind, query, index).has(key) || key.modified() <= raisedRows.getOrDefault(index, 0L);
    }

    public synchronized Answer answer(Position client, ContentVersion version) {
        Answer answer = choose(client, version);
        if (answer.kind() == IndexKind.COUNTED && answer.rowsUpTo() != 0) {
            // Of several results with this index, the oldest one decides.
            long earlier = raisedRows.getOrDefault(answer.rowsTo(), Long.MAX_VALUE);
            remember(raisedRows, answer.rowsTo(), Math.min(version.modified(), earlier));
        }
        return answer;
    }

    private Answer choose(Position client, ContentVersion version) {
        IndexKind kind = client.kind();
        long known = client.known();
        boolean isCounted = kind == IndexKind.COUNTED;
        boolean keepsIndex = client.has(version) && (!isCounted || known >= version.modified());
        long index = keepsIndex ? known : kind.after(known, client.hash().isEmpty(), version);
        // One index must not stand for two results of a query.
        while (isCounted && index < IndexKind.MAX_COUNTED && standsForAnother(client.query(), index, version)) {
            index++;
        }
        boolean isRaised = index != version.modified();
        remember(isRaised ? raised : own, new Issue(client.query(), index), version.hash());
        if (isRaised) {
            return new Answer(kind, index, Long.MAX_VALUE, index);
        } else if (known == 0 || keepsIndex || kind == IndexKind.EXACT) {
            return new Answer(kind, index, 0, 0);
        } else if (!isCounted) {
            return new Answer(kind, index, Long.MAX_VALUE, index);
        }
        // An index falls only at the end of its range.
        return new Answer(
                kind,
                index,
                client.isOwn() && index > known ? 0 : known,
                Math.clamp(known + 1, index, IndexKind.MAX_COUNTED));
    }

    private boolean standsForAnother(long query, long index, ContentVersion version) {
        return find(IndexKind.COUNTED, query, index).hash().orElse(version.hash()) != version.hash();
    }

    /// For an index that a transaction or an earlier process has sent.
    public synchronized void add(long query, ContentVersion version) {
        remember(own, new Issue(query, version.modified()), version.hash());
    }

    private static <K> void remember(LinkedHashMap<K, Long> entries, K key, long value) {
        entries.putLast(key, value);
        if (entries.size() > MAX_ENTRIES) {
            entries.pollFirstEntry();
        }
    }
}
