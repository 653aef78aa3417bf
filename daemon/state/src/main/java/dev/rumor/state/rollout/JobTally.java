package dev.rumor.state.rollout;

import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The part of a [RolloutTally] that follows from the keys which the jobs of each member have not needed.
@NullMarked
final class JobTally {

    private final Rollout rollout;
    private final List<HostProgress> hosts;
    private final List<UserGroups> unneeded = new ArrayList<>();
    private final BitSet stopped = new BitSet();
    private @Nullable Summary summary;

    /// @param confirmed the groups that a member without a stopped job has not needed
    /// @param awaited the groups that a member can still test
    /// @param lost the groups of the members that give no result, or none for a stopped job
    private record Summary(UserGroups confirmed, UserGroups awaited, UserGroups lost, UserGroups withWaves) {}

    /// @param hosts in the order of the targets; the caller calls [#add] for each of them
    JobTally(Rollout rollout, List<HostProgress> hosts) {
        this.rollout = rollout;
        this.hosts = hosts;
    }

    /// @param report null unless the member shows the values
    void add(@Nullable RolloutNote report) {
        stopped.set(unneeded.size(), report != null && report.hasStoppedJob());
        unneeded.add(report == null ? UserGroups.NONE : new UserGroups(report.unneeded()));
    }

    boolean hasStopped(int position) {
        return stopped.get(position);
    }

    UserGroups unneededSomewhere() {
        return UserGroups.union(unneeded.stream());
    }

    /// The groups that these members have to test. Nobody waits for a stopped job, but readers count.
    UserGroups expected(Predicate<HostProgress> condition) {
        UserGroups commands = UserGroups.ofCommands(IntStream.range(0, rollout.keys.size()));
        return UserGroups.union(positions(k -> condition.test(hosts.get(k)))
                .mapToObj(k -> stopped.get(k) ? groups(k).without(commands) : expected(k)));
    }

    private UserGroups expected(int position) {
        return groups(position).without(unneeded.get(position));
    }

    /// The groups whose members have had their turn without a test, so that [Waves] look for one.
    UserGroups sought(BitSet tested) {
        return rollout.definition.usesResults()
                ? UserGroups.union(positions(rollout::hasBegun).mapToObj(this::groups))
                        .within(Waves.soughtGroups(rollout.keys))
                        .without(new UserGroups(tested))
                : UserGroups.NONE;
    }

    /// The members that render or soak a key which has no test yet.
    List<HostProgress> searching(BitSet tested) {
        UserGroups sought = sought(tested);
        return positions(k ->
                        hosts.get(k).phase() == HostPhase.SOAKING && expected(k).intersects(sought))
                .mapToObj(hosts::get)
                .toList();
    }

    /// The coverage of a key that has users, and no test.
    Coverage coverage(int key) {
        Summary all = summary();
        boolean isAwaited = all.awaited.canTest(key) && all.withWaves.canTest(key);
        if (!rollout.definition.usesResults() || !all.confirmed.canTest(key) || isAwaited) {
            return Coverage.UNTESTED;
        }
        Coverage others = rollout.definition.ifUnneeded().get(key);
        return others == Coverage.UNUSED && all.lost.canTest(key) ? Coverage.UNKNOWN : others;
    }

    /// A rollout can have thousands of keys and of members.
    private Summary summary() {
        if (summary == null) {
            Predicate<HostProgress> reports = each -> each.role().isRequired() && each.phase() != HostPhase.SILENT;
            UserGroups withWaves = Waves.soughtGroups(rollout.keys);
            // A stopped job can need a value that the running job of its member does not need.
            summary = new Summary(
                    UserGroups.union(positions(k -> true)
                            .mapToObj(k -> stopped.get(k) ? unneeded.get(k).without(withWaves) : unneeded.get(k))),
                    expected(reports),
                    UserGroups.union(positions(k -> stopped.get(k) || !reports.test(hosts.get(k)))
                            .mapToObj(this::groups)),
                    withWaves);
        }
        return summary;
    }

    private UserGroups groups(int position) {
        return rollout.definition.targets().get(position).groups();
    }

    private IntStream positions(IntPredicate condition) {
        return IntStream.range(0, hosts.size()).filter(condition);
    }
}
