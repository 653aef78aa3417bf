package dev.rumor.protocol.links;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// What this node has recently asked the peer of a link. Lists are large, so it does not repeat its questions at once.
@NullMarked
public final class Comparison {

    /// A difference in the receipts or commits can last as long as a member is absent.
    private static final long SAME_DIFFERENCE_NANOS = Duration.ofSeconds(30).toNanos();

    /// The peer can have a log whose member it has forgotten, so the wait for that member has to end.
    private static final long MEMBERS_NANOS = Duration.ofSeconds(4).toNanos();

    private long nextMemberList;
    private long nextOwnLogRequest = Long.MIN_VALUE;

    /// A hash of both sides of the last comparison that has needed the details, and until when they remain known.
    private long examinedHash;

    private long examinedUntil;

    /// Whether the next vector of the peer names the records that this node has missed before it used the link.
    private boolean awaitsDifferences;

    /// Until when this node waits for the members that it did not know in a vector; 0 before the first such vector.
    private long awaitsMembersUntil;

    /// Returns whether this is the first vector with unknown members, so that this node has to ask for them.
    public boolean unknownMembersArrived(long now) {
        boolean isFirst = awaitsMembersUntil == 0;
        awaitsMembersUntil = isFirst ? now + MEMBERS_NANOS : awaitsMembersUntil;
        return isFirst;
    }

    public boolean awaitsMembers(long now) {
        return now < awaitsMembersUntil;
    }

    public boolean maySendMemberList(long now) {
        return now >= nextMemberList;
    }

    public void memberListSent(long now, long pause) {
        assert maySendMemberList(now) : "the peer still has time to answer the last member list";
        nextMemberList = now + pause;
    }

    public boolean mayRequestOwnLog(long now) {
        return now >= nextOwnLogRequest;
    }

    /// This node has asked for the proof that it has lost records.
    public void ownLogRequested(long now, long pause) {
        assert mayRequestOwnLog(now) : "the peer still has time to answer the last request";
        nextOwnLogRequest = now + pause;
    }

    public boolean isDifferenceKnown(long hash, long now) {
        return hash == examinedHash && now < examinedUntil;
    }

    public void differenceExamined(long hash, long now) {
        examinedHash = hash;
        examinedUntil = now + SAME_DIFFERENCE_NANOS;
    }

    /// The link has a new use in the tree. Only a link that carries records can have missed some.
    public void restarted(boolean carriesRecords) {
        awaitsDifferences = carriesRecords;
    }

    /// Returns whether this vector names missed records, which the peer sends only on request.
    public boolean vectorArrived() {
        boolean wasAwaited = awaitsDifferences;
        awaitsDifferences = false;
        return wasAwaited;
    }
}
