package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutDefinition.Item;
import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Checks a request, and turns it into a definition. Each refusal is an [IllegalArgumentException] with a sentence for
/// the user.
@NullMarked
final class RolloutPlanner {

    /// The default deadline leaves this time for reads, restarts and approvals.
    private static final Duration SPARE_TIME = Duration.ofMinutes(30);

    private final RolloutRequest request;
    private final Status status;
    private final RolloutHost host;
    private final boolean changesNothing;
    private final List<Item> items;
    private final SortedMap<Integer, KeyEntry> skipped = new TreeMap<>();
    private final EarlierFailures failures;
    private final RolloutUsers users;
    private final RolloutStages stages;

    /// @param ended the newest first
    RolloutPlanner(RolloutRequest whole, StateMap map, Status status, RolloutHost host, List<Rollout> ended) {
        checkLimits(whole);
        this.status = status;
        this.host = host;
        List<Item> all = whole.changes().stream()
                .map(each -> item(each, map, status.origin()))
                .toList();
        this.changesNothing = all.stream().noneMatch(RolloutPlanner::isChange);
        List<Integer> kept = IntStream.range(0, all.size())
                .filter(k -> changesNothing || isChange(all.get(k)))
                .boxed()
                .toList();
        this.request = whole.only(kept);
        this.items = kept.stream().map(all::get).toList();
        IntStream.range(0, all.size()).forEach(k -> skipped.put(k, all.get(k).base()));
        kept.forEach(skipped::remove);
        this.failures = new EarlierFailures(items, ended);
        this.users = new RolloutUsers(request, status, host, failures);
        this.stages = new RolloutStages(request.stages(), users, failures, host);
    }

    private static boolean isChange(Item item) {
        return !Arrays.equals(item.value(), item.base().value())
                || item.value() != null
                        && item.attributes().flags() != item.base().attributes().flags();
    }

    boolean hasWeakerStages(List<String> others) {
        return users.omitsMostReaders() || stages.isWeakerThan(new RolloutStages(others, users, failures, host));
    }

    RolloutDefinition plan() {
        checkMembers();
        stages.checkOrder();
        Deployment deployment = request.deployment();
        RolloutDefinition definition = new RolloutDefinition(
                status.origin().name(),
                items,
                stages.stages(),
                stages.targets(),
                request.soak(),
                request.tolerated(),
                skipped,
                IntStream.range(0, items.size())
                        .mapToObj(k -> changesNothing ? Coverage.UNCHANGED : users.coverage(k))
                        .toList(),
                request.services(),
                deployment == null ? null : complete(deployment),
                IntStream.range(0, items.size())
                        .mapToObj(users::coverageIfUnneeded)
                        .toList());
        if (definition.needsTests()) {
            checkTests(definition);
        }
        return definition;
    }

    private static void checkLimits(RolloutRequest request) {
        require(!request.changes().isEmpty(), "a rollout needs at least one key");
        int stages = request.stages().size();
        require(
                stages > 0 && stages <= RolloutDefinition.MAX_STAGES,
                "a rollout has 1 to " + RolloutDefinition.MAX_STAGES + " stages, not " + stages);
        require(
                !request.soak().isNegative() && request.soak().compareTo(RolloutDefinition.MAX_SOAK) <= 0,
                "the soak time is between 0 and " + RolloutDefinition.MAX_SOAK.toDays() + " days");
        require(request.tolerated() >= 0, "the number of tolerated members is at least 0, not " + request.tolerated());
        require(
                request.services().size() <= RolloutDefinition.MAX_SERVICES,
                "a rollout names at most " + RolloutDefinition.MAX_SERVICES + " services, not "
                        + request.services().size());
    }

    private static Item item(Draft draft, StateMap map, Origin own) {
        String problem = Change.findProblem(draft.key());
        require(problem.isEmpty(), problem);
        KeyEntry base = map.find(draft.key());
        Deletions deletions = map.deletions();
        if (base == null || base.isTombstone() && deletions.covers(base)) {
            // The final write must follow a deletion that this map has forgotten, and other members still know.
            long deleted = Math.max(
                    deletions.timestampOf(draft.key()), deletions.horizon().any());
            WriteVersion removed = new WriteVersion(deleted, new StateRecordId(own, 0));
            base = KeyEntry.permanent(draft.key(), removed, 0, null, Writes.NONE, Attributes.NONE);
        }
        require(
                draft.lifetime().isPermanent()
                        && (base.isTombstone() || base.lifetime().isPermanent()),
                "a rollout changes only permanent values, but '" + draft.key() + "' has a lifetime");
        return new Item(base, draft.value(), draft.attributes());
    }

    private void checkMembers() {
        int members = status.members().size();
        require(
                request.stages().size() == 1 || members == 1 || !stages.beginsWithAll(members),
                "the first stage '" + request.stages().getFirst() + "' already selects all " + members
                        + " members; begin with fewer, such as 1 or 10%, or use the single stage 'all'");
        for (String service : request.services()) {
            require(
                    status.members().stream()
                            .anyMatch(each ->
                                    host.checks(each.member(), List.of(service)).hasInstance()),
                    "no member runs the service '" + service + "'; 'rumor service list' shows the names");
        }
        List<Target> failed = stages.targets().stream().filter(Target::isRetry).toList();
        require(
                failed.size() <= request.tolerated()
                        || failed.stream().anyMatch(each -> each.role().takesPart()),
                "these values have failed on "
                        + RolloutTally.abridge(failed.stream()
                                .map(each -> each.origin().name())
                                .toList())
                        + ", which is absent or in maintenance; correct the values, repair or evict that member, or"
                        + " use --tolerate " + failed.size() + " to risk another one");
    }

    private void checkTests(RolloutDefinition definition) {
        UserGroups groups = UserGroups.union(definition.targets().stream().map(Target::groups));
        List<String> silent = users.namesWithoutAnswer();
        int present = Rollout.presentMembers(status).size();
        for (int k = 0; k < items.size(); k++) {
            Coverage coverage = definition.coverage().get(k);
            if (coverage == Coverage.UNTESTED && (!groups.canTest(k) || users.hasOnlyReadersWithoutGate(k))) {
                throw new UntestableKeyException(
                        items.get(k).key(), users.namesOfUsers(k), users.hasOnlyStoppedJobs(k));
            }
            require(
                    coverage != Coverage.UNKNOWN
                            || items.get(k).base().isTombstone()
                            || silent.size() <= request.tolerated(),
                    "no user of '" + items.get(k).key() + "' is known, but " + RolloutTally.abridge(silent)
                            + " did not answer; try again later, or use --service, --tolerate " + silent.size()
                            + " or --allow-untested");
            // Otherwise, a member that is cut off would find no user, and skip all tests.
            require(
                    coverage != Coverage.UNKNOWN
                            || 2 * present > status.members().size(),
                    "the users of '" + items.get(k).key() + "' are unknown, because this node reaches only " + present
                            + " of " + status.members().size() + " members; try again later, or use --allow-untested");
        }
    }

    private Deployment complete(Deployment given) {
        Duration deadline = given.deadline();
        require(
                !deadline.isNegative() && deadline.compareTo(RolloutDefinition.MAX_DEADLINE) <= 0,
                "the deadline is between 0 and " + RolloutDefinition.MAX_DEADLINE.toDays() + " days");
        for (int stage : given.approvals()) {
            require(
                    stage >= 0 && stage < request.stages().size(),
                    "an approval follows a stage from 1 to " + request.stages().size() + ", not " + (stage + 1L));
        }
        return new Deployment(
                given.allowsUntested(),
                deadline.isZero() ? defaultDeadline() : deadline,
                given.approvals().stream()
                        .map(stages::indexOf)
                        .distinct()
                        .sorted()
                        .toList(),
                given.guardsOtherServices());
    }

    private Duration defaultDeadline() {
        int soaks = maxSoaks();
        Duration turns =
                host.restarts().longestTime(items.stream().map(Item::key).toList(), soaks);
        Duration all = request.soak().multipliedBy(soaks).plus(turns).plus(SPARE_TIME);
        return all.compareTo(RolloutDefinition.MAX_DEADLINE) < 0 ? all : RolloutDefinition.MAX_DEADLINE;
    }

    /// A wave that finds the first user of a key takes a soak time of its own.
    private int maxSoaks() {
        int count = stages.stages().size();
        UserGroups groups = UserGroups.union(stages.targets().stream().map(Target::groups));
        int sought = groups.within(Waves.soughtGroups(
                        request.changes().stream().map(Draft::key).toList()))
                .bits()
                .cardinality();
        int waves = Math.min(stages.targets().size() - 1, (count - 1) * Waves.MAX_PER_STAGE);
        return count + Math.clamp(waves, 0, sought);
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
