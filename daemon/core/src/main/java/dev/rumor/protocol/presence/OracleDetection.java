package dev.rumor.protocol.presence;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.liveness.Reachability;
import dev.rumor.protocol.liveness.Verdicts;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.routing.Paths;
import dev.rumor.protocol.routing.Routing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Takes the absent members from a [FailureOracle], and sends no message. It suspects no member, and saves no absence.
@NullMarked
final class OracleDetection implements AbsenceDetection, Reachability {

    private final FailureOracle oracle;
    private final Membership membership;
    private final Verdicts verdicts;
    private final Routing routes;
    private final Paths paths;

    private @Nullable Origin self;

    /// The inputs from which the verdicts were determined.
    private @Nullable Set<Origin> answer;

    private int listVersion;

    OracleDetection(FailureOracle oracle, Membership membership, Routing routes, Paths paths) {
        this.oracle = oracle;
        this.membership = membership;
        this.verdicts = membership.verdicts();
        this.routes = routes;
        this.paths = paths;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a comparison of the elements after each event would be too slow
    public void finish(@Nullable Origin origin) {
        if (origin != null && !origin.equals(self)) {
            self = origin;
            paths.use(this);
        }
        if (answer != oracle.unreachable() || listVersion != membership.listVersion()) {
            answer = oracle.unreachable();
            listVersion = membership.listVersion();
            verdicts.assume(answer);
        }
        verdicts.takeChanged();
    }

    @Override
    public List<Member> unreachable() {
        return verdicts.missing().stream()
                .map(membership::get)
                .filter(Objects::nonNull)
                .toList();
    }

    // --- paths

    @Override
    public Origin self() {
        return Objects.requireNonNull(self);
    }

    @Override
    public boolean isReachable(Origin member) {
        return !verdicts.isAbsent(member) && membership.isMember(member);
    }

    @Override
    public int reachable() {
        return Math.max(1, membership.memberCount() - verdicts.missing().size());
    }

    /// In a mesh, all reachable members have links to each other. The links of a tree are unknown, so a detour through
    /// a third member could form a cycle. No node needs one, because it can dial each reachable member.
    @Override
    public Map<Origin, Integer> distancesFrom(Origin member, Predicate<Origin> isAvoided) {
        Map<Origin, Integer> distances = new LinkedHashMap<>();
        if (!routes.isForwarding()) {
            membership.all().stream()
                    .map(Member::origin)
                    .filter(this::isReachable)
                    .forEach(each -> distances.put(each, isAvoided.test(each) ? 2 : 1));
        }
        distances.put(member, 0);
        return distances;
    }

    @Override
    public boolean isSilent(Origin member) {
        return verdicts.isAbsent(member);
    }

    @Override
    public boolean isOverloaded() {
        return false;
    }

    @Override
    public int version() {
        return verdicts.version();
    }
}
