package dev.rumor.protocol.health;

import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/// The last [HealthNotice] of each member. It remains while the member is absent, because an isolated node answers with
/// the last known states.
public final class ReceivedNotices {

    /// Without the empty ones.
    private final Map<Origin, HealthNotice> notices = new LinkedHashMap<>();

    private int version;

    public HealthNotice of(Origin member) {
        return notices.isEmpty() ? HealthNotice.NONE : notices.getOrDefault(member, HealthNotice.NONE);
    }

    public void put(Origin member, HealthNotice notice) {
        if (!of(member).equals(notice)) {
            notices.compute(member, (_, _) -> notice.isEmpty() ? null : notice);
            version++;
        }
    }

    public void retain(Predicate<Origin> isKept) {
        notices.keySet().removeIf(isKept.negate());
    }

    /// Changes with each different notice.
    public int version() {
        return version;
    }
}
