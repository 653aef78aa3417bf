package dev.rumor.state.rollout;

import dev.rumor.protocol.log.Hash;
import dev.rumor.state.rollout.RolloutDefinition.Target;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Chooses the members that look for the first test of a key.
///
/// Only a job that has rendered the values knows which of them it needs. While no member has needed a key, the
/// next stage therefore begins in waves. A wave ends when its members have reported that they do not need the key,
/// or when one of them has tested it. The waves stay within their stage, so other keys skip no stage or approval.
@NullMarked
public final class Waves {

    /// After this number of single members, a wave has half as many members as the earlier waves of its stage. So
    /// a key that nobody needs causes few waves, and a large wave happens only if few members need the key.
    static final int SINGLE_MEMBERS = 8;

    /// Enough for a stage of 1,000 members.
    static final int MAX_PER_STAGE = 20;

    private Waves() {}

    /// The groups for which waves look. Each signed change has a manifest, which rarely changes a file by itself.
    static UserGroups soughtGroups(List<String> keys) {
        BitSet manifests = Manifests.accompanying(keys);
        return UserGroups.ofCommands(IntStream.range(0, keys.size()).filter(k -> !manifests.get(k)));
    }

    /// Returns the positions of the next members.
    ///
    /// @param waiting the positions of the members of the stage that can still take part
    /// @param sought the groups that have no test yet
    static BitSet next(Rollout rollout, int stage, BitSet waiting, UserGroups sought) {
        int[] room = new int[sought.bits().length()];
        for (int k = 0; k < rollout.targets().size(); k++) {
            Target target = rollout.targets().get(k);
            if (target.stage() == stage && rollout.hasBegun(k)) {
                groups(target, sought).forEach(group -> room[group]++);
            }
        }
        sought.bits().stream().forEach(group -> room[group] = room[group] < SINGLE_MEMBERS ? 1 : room[group] / 2);
        BitSet wave = new BitSet();
        // Similar hosts have similar names, so a wave in the order of the plan would hit many users at once.
        waiting.stream()
                .boxed()
                .sorted(Comparator.comparing(k -> rank(rollout, k)))
                .forEach(position -> {
                    Target target = rollout.targets().get(position);
                    if (target.groups().intersects(sought)
                            && groups(target, sought).allMatch(group -> room[group] > 0)) {
                        groups(target, sought).forEach(group -> room[group]--);
                        wave.set(position);
                    }
                });
        return wave;
    }

    private static IntStream groups(Target target, UserGroups sought) {
        return target.groups().bits().stream().filter(sought.bits()::get);
    }

    private static long rank(Rollout rollout, int position) {
        return Hash.combine(Hash.of(rollout.targets().get(position).origin()), rollout.id.hashCode());
    }
}
