package dev.rumor.protocol.origins;

import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message.Commit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How far the other members have stored one log. `ReceiptCollector` drives it.
///
/// [#upTo] and [#majority] fall only when the log is [divided][#truncated]. Separate messages announce them, so either
/// can be the higher one. Both can be higher than what this node has stored.
@NullMarked
public final class CommitState {

    /// The [#activeVersion] of a commit by other members than those that this node knows as active.
    public static final int OTHER_MEMBERS = -1;

    /// The oldest and the newest one of three kinds: by all members, by a majority, and without the small members.
    private static final int MAX_EARLY = 6;

    private long upTo;
    private int members;
    private int activeHash;
    private int activeVersion;
    private long majority;
    private int majorityMembers;
    private @Nullable Commit withoutSmall;
    private long closedAt;

    /// The position of the last commit. The log does not contain it any more after its records were removed.
    private Position lastPosition = Position.START;

    /// The announcements of the collector about records that this node has not received yet.
    private List<Commit> early = List.of();

    // --- transitions

    /// Whether a commit covers more records, or confirms the same ones for the current members.
    public boolean isAdvancedBy(long number, int hash, int currentHash) {
        return number > upTo || number > 0 && number == upTo && hash == currentHash && activeHash != hash;
    }

    /// All members with this `Membership.activeHash` have stored the records up to this number.
    ///
    /// @param position see [OriginLog#positionAt]
    public void storedByAll(long number, Position position, int count, int hash, int version) {
        assert number >= upTo : "a commit cannot go back from " + upTo + " to " + number;
        assert position.number() <= number : "the position of a commit contains only committed records";
        upTo = number;
        lastPosition = position;
        members = count;
        activeHash = hash;
        activeVersion = version;
    }

    /// The members that are active at this version have stored the committed records too.
    public void recounted(int version) {
        assert version >= activeVersion : "a count uses the current members";
        activeVersion = version;
    }

    /// Returns whether this majority has more records than the known one, or more members.
    public boolean storedByMajority(long number, int count) {
        boolean isNew = number > majority || number > 0 && number == majority && count > majorityMembers;
        if (isNew) {
            majority = number;
            majorityMembers = count;
        }
        return isNew;
    }

    /// Returns whether the commit has more records than the known one, or is the first one of the current members.
    public boolean storedByAllButSmall(Commit commit, int currentHash) {
        assert !commit.isComplete() : "a complete commit includes the small members";
        boolean isNew = withoutSmall == null
                || commit.upTo().number() > withoutSmall.upTo().number()
                || commit.activeHash() == currentHash && withoutSmall.activeHash() != currentHash;
        withoutSmall = isNew ? commit : withoutSmall;
        return isNew;
    }

    /// Also keeps the oldest commit of each kind, because a slow member would never reach the newest one in a flood.
    public void announcedEarly(Commit commit) {
        List<Commit> kept = new ArrayList<>(early);
        early.stream()
                .filter(each ->
                        each.isComplete() == commit.isComplete() && each.excludesSmall() == commit.excludesSmall())
                .skip(1)
                .forEach(kept::remove);
        kept.add(commit);
        early = kept;
        assert early.size() <= MAX_EARLY : "at most two early commits of each kind remain";
    }

    public List<Commit> takeEarly() {
        List<Commit> taken = early;
        early = List.of();
        return taken;
    }

    /// See [Logs#close].
    void closed(long number) {
        closedAt = number;
        if (number > upTo) {
            // Members that have joined since then never get these records.
            upTo = number;
            activeVersion = OTHER_MEMBERS;
            members = 0;
            activeHash = 0;
        }
    }

    /// The records after this number have moved to another log.
    void truncated(long number) {
        upTo = Math.min(upTo, number);
        majority = Math.min(majority, number);
        withoutSmall = null;
    }

    // --- queries

    /// Records that were committed with other active members can be missing on the current ones.
    public long upToFor(int currentHash) {
        return activeHash == currentHash ? upTo : closedAt;
    }

    /// All of these active members have stored the records up to this number, unless they were too small.
    public long withoutSmallFor(int currentHash) {
        return withoutSmall != null && withoutSmall.activeHash() == currentHash
                ? withoutSmall.upTo().number()
                : 0;
    }

    /// Whether this node could trim the log if it had the records of an early announcement.
    boolean awaitsCommittedRecords() {
        return early.stream().anyMatch(each -> each.isComplete() || each.excludesSmall());
    }

    /// All active members have stored the records up to this number.
    public long upTo() {
        return upTo;
    }

    /// The number of members that have stored the records up to [#upTo].
    public int members() {
        return members;
    }

    /// The `Membership.activeHash` of these members.
    public int activeHash() {
        return activeHash;
    }

    /// The `Membership.activeVersion` of the commit. Members that have become active later may lack its records.
    public int activeVersion() {
        return activeVersion;
    }

    /// A majority of the active members has stored the records up to this number.
    public long majority() {
        return majority;
    }

    public int majorityMembers() {
        return majorityMembers;
    }

    /// The newest commit [without the members that are too small][Commit#excludesSmall].
    public @Nullable Commit withoutSmall() {
        return withoutSmall;
    }

    /// The origin was removed, and all members have stored its records up to this number; 0 if the log is in use.
    public long closedAt() {
        return closedAt;
    }

    Position lastPosition() {
        return lastPosition;
    }
}
