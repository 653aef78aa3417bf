package dev.rumor.simulation.detection;

import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/// Limits the traffic of reports under any faults. Their number follows that of the faults, so the limit is the number
/// of copies that the average member gets of each new report. An id counts as a tenth of a copy.
final class FaultCostCheck {

    /// In a mesh, a report can arrive on each watch.
    private static final double MAX_COPIES = 8;

    private static final double MAX_COPIES_WITH_OFFERS = 2.5;
    private static final double COPIES_PER_ID = 0.1;
    private static final Duration PERIOD = Duration.ofSeconds(16);

    private final int members;
    private final Consumer<String> violations;
    private final Set<Long> known = new HashSet<>();

    /// The hosts that have sent ids in this period, and whether all did in the one before.
    private final BitSet offering = new BitSet();

    private boolean haveAllOffered;
    private int knownBefore;
    private double copies;

    /// A cluster at the limit of a mesh can change between a mesh and a tree within each period.
    private double copiesInMesh;

    private long periodStart;

    FaultCostCheck(int members, Consumer<String> violations) {
        this.members = members;
        this.violations = violations;
    }

    void sent(SimulatedHost from, Message message) {
        if (message instanceof Message.Reports reports) {
            reports.reports().forEach(each -> known.add(each.id()));
            double sent =
                    reports.reports().size() + COPIES_PER_ID * reports.recent().size();
            copies += sent;
            copiesInMesh += from.isUp() && from.node().isInTree() ? 0 : sent;
        } else if (message instanceof Message.ReportIds ids) {
            offering.set(from.number());
            copies += COPIES_PER_ID * ids.ids().size();
        }
    }

    void check(long now) {
        if (now - periodStart < PERIOD.toNanos()) {
            return;
        }
        // Comparisons also repeat the current report of each member.
        int reports = known.size() - knownBefore + members;
        double each = copies / members / reports;
        boolean doAllOffer = offering.cardinality() == members;
        double meshShare = haveAllOffered && doAllOffer ? copiesInMesh / Math.max(1, copies) : 1;
        double limit = MAX_COPIES_WITH_OFFERS + meshShare * (MAX_COPIES - MAX_COPIES_WITH_OFFERS);
        if (each > limit) {
            violations.accept(String.format(
                    Locale.ROOT,
                    "a member gets %.1f copies of %d reports, but the limit is %.1f",
                    each,
                    reports,
                    limit));
        }
        haveAllOffered = doAllOffer;
        offering.clear();
        knownBefore = known.size();
        copies = 0;
        copiesInMesh = 0;
        periodStart = now;
    }
}
