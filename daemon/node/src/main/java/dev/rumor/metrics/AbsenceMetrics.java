package dev.rumor.metrics;

import dev.rumor.protocol.Status;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A gauge that names absent members.
@NullMarked
final class AbsenceMetrics {

    /// If half of 1,000 members were absent, all names would need 250,000 series.
    private static final int MAX_NAMED = 10;

    private final MultiGauge absent;

    AbsenceMetrics(MeterFactory meters) {
        absent = meters.multiGauge(
                "member.absent",
                "1 for an absent member, and 0 for this node. Each node names at most " + MAX_NAMED
                        + " absent members, and chooses different ones.");
    }

    void update(String self, List<Status.MemberStatus> members) {
        Stream<String> names = members.stream()
                .filter(each -> each.reachability() == Status.Reachability.ABSENT)
                .map(each -> each.member().name())
                .filter(name -> !name.equals(self))
                .distinct()
                .sorted(Comparator.comparingLong(name -> rank(self, name)))
                .limit(MAX_NAMED);
        List<Row<?>> rows = Stream.concat(Stream.of(self), names)
                .<Row<?>>map(name -> Row.of(Tags.of("member", name), name.equals(self) ? 0 : 1))
                .toList();
        // Overwriting would remove each series for a moment, and a scrape in that moment would restart its alert.
        absent.register(rows, false);
    }

    /// Each node has a fixed order of its own, so that all nodes together name many more members than one.
    private static long rank(String self, String member) {
        return new SplittableRandom(((long) self.hashCode() << Integer.SIZE) + member.hashCode()).nextLong();
    }
}
