package dev.rumor.protocol.health;

import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The last [HealthNotice] of each member. It remains while the member is absent, because an isolated node answers with
/// the last known states.
public final class ReceivedNotices {

    /// Without the empty ones.
    private final Map<Origin, HealthNotice> notices = new LinkedHashMap<>();

    /// The members that were absent, and have not sent fresh results since.
    private final Set<Origin> returning = new LinkedHashSet<>();

    private int version;

    public HealthNotice of(Origin member) {
        return notices.isEmpty() ? HealthNotice.NONE : notices.getOrDefault(member, HealthNotice.NONE);
    }

    /// A link makes an absent member present before it has shown that its applications still run. A member that has
    /// remained present keeps its instances, so a restart or a pause of the whole fleet empties no service.
    ///
    /// @param isFresh whether the notice is from the running process, and no pause has outdated it
    public void update(Origin member, HealthNotice notice, boolean isFresh, boolean isAbsent) {
        if (isFresh) {
            returning.remove(member);
        } else if (isAbsent) {
            returning.add(member);
        }
        put(member, returning.contains(member) ? notice.withoutEvidence() : notice);
    }

    private void put(Origin member, HealthNotice notice) {
        if (!of(member).equals(notice)) {
            notices.compute(member, (_, _) -> notice.isEmpty() ? null : notice);
            version++;
        }
    }

    public void retain(Predicate<Origin> isKept) {
        notices.keySet().removeIf(isKept.negate());
        returning.removeIf(isKept.negate());
    }

    /// Changes with each different notice.
    public int version() {
        return version;
    }
}
