package dev.rumor.protocol;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Skipped;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The records of one log that members have skipped. A member sends the same position in its receipts whether it
/// has stored the earlier records or got a gap in their place.
@NullMarked
final class MemberGaps {

    private Skipped own = Skipped.NONE;

    /// In a tree, only the collector has these. A node keeps them while it has some of the records itself.
    private Map<Origin, Skipped> others = Collections.emptyMap();

    private long skippedByAny;

    Skipped own() {
        return own;
    }

    /// No member is known to have skipped a later record.
    long skippedByAny() {
        return skippedByAny;
    }

    void addOwn(long after, long upTo) {
        own = own.with(new Skipped(after, upTo));
        addUnknown(own.upTo());
    }

    /// Some member has skipped records up to this number.
    void addUnknown(long upTo) {
        skippedByAny = Math.max(skippedByAny, upTo);
    }

    /// @param begin the log of this node begins after this number
    void add(Origin member, Skipped skipped, long begin, Membership membership) {
        addUnknown(skipped.upTo());
        if (skipped.upTo() > begin && membership.get(member) != null && !skipped.equals(others.get(member))) {
            others = new LinkedHashMap<>(others);
            others.values().removeIf(each -> each.upTo() <= begin);
            others.merge(member, skipped, Skipped::with);
        }
    }

    /// Whether this node knows which members have skipped this record.
    boolean isKnown(long number, long begin) {
        return number > skippedByAny
                || number > begin
                        && (own.upTo() >= skippedByAny
                                || others.values().stream().anyMatch(each -> each.upTo() >= skippedByAny));
    }

    boolean isSkippedBy(Origin member, long number) {
        return others.getOrDefault(member, Skipped.NONE).contains(number);
    }

    /// The last records of the log move to another one, which has the same numbers.
    void copyTo(MemberGaps branch) {
        branch.own = own;
        branch.others = others;
        branch.skippedByAny = skippedByAny;
    }
}
