package dev.rumor.protocol.origins;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message.Skipped;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The records of one log that members have skipped. A member sends the same position in its receipts whether it
/// has stored the earlier records or got a gap in their place.
@NullMarked
public final class MemberGaps {

    /// A member has stated that these are all of its gaps up to a number.
    private record Report(Skipped skipped, long upTo) {

        Report with(Report other) {
            return new Report(skipped.with(other.skipped), Math.max(upTo, other.upTo));
        }
    }

    private Skipped own = Skipped.NONE;

    /// In a tree, only the collector has these. A node keeps them while it has some of the records itself.
    private Map<Origin, Report> others = Collections.emptyMap();

    private long skippedByAny;

    /// Up to this number, any member that has not reported its gaps to this node can have one.
    private long skippedByUnknown;

    public Skipped own() {
        return own;
    }

    /// No member is known to have skipped a later record.
    public long skippedByAny() {
        return skippedByAny;
    }

    void addOwn(long after, long upTo) {
        own = own.with(new Skipped(after, upTo));
        addKnown(own.upTo());
    }

    /// A member has skipped records up to this number, and reports this itself.
    public void addKnown(long upTo) {
        skippedByAny = Math.max(skippedByAny, upTo);
    }

    /// Some member has skipped records up to this number.
    public void addUnknown(long upTo) {
        addKnown(upTo);
        skippedByUnknown = Math.max(skippedByUnknown, upTo);
    }

    /// @param upTo the member has stored the other records up to this number
    /// @param begin the log of this node begins after this number
    public void add(Origin member, Skipped skipped, long upTo, long begin) {
        addKnown(skipped.upTo());
        if (skippedByAny <= begin) {
            others = Collections.emptyMap();
        } else if (skipped.upTo() > begin || skippedByUnknown > begin) {
            others = others.isEmpty() ? new LinkedHashMap<>() : others;
            others.merge(member, new Report(skipped, upTo), Report::with);
        }
    }

    /// Forgets the reports of removed members.
    public void retain(Membership membership) {
        if (!others.isEmpty()) {
            others.keySet().removeIf(member -> membership.get(member) == null);
        }
    }

    /// Whether this node would know it if the member had skipped this record.
    public boolean isKnown(Origin member, long number, long begin) {
        if (number > skippedByAny) {
            return true;
        }
        Report report = others.get(member);
        return number > begin && (number > skippedByUnknown || report != null && report.upTo >= number);
    }

    public boolean isSkippedBy(Origin member, long number) {
        Report report = others.get(member);
        return report != null && report.skipped.contains(number);
    }

    /// The last records of the log move to another one, which has the same numbers.
    void copyTo(MemberGaps branch) {
        branch.own = own;
        branch.others = new LinkedHashMap<>(others);
        branch.skippedByUnknown = skippedByUnknown;
        branch.skippedByAny = skippedByAny;
    }
}
