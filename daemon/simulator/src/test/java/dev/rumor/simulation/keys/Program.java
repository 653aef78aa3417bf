package dev.rumor.simulation.keys;

import dev.rumor.state.usage.Use;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/// The program of one host. Each program has a health check, unless it runs a command or has the trait `UNGATED`.
///
/// @param use how it reads its keys; with [Use#READ], it has read them at its start and never reads them again
/// @param keys empty if it uses no key of any rollout
record Program(Use use, List<String> keys, Trait trait) {

    static final List<String> KEYS = List.of("a", "b", "c");
    static final List<Use> FOLLOWING = List.of(Use.POLL, Use.WATCH, Use.COMMAND);

    enum Trait {
        NONE,
        UNGATED,
        /// The table of its member is incomplete, and lacks the keys.
        UNKNOWN,
        MAINTENANCE
    }

    /// For clusters in which no user is known, so that all members count.
    static Program unknownWatcher(int host) {
        return new Program(host % 3 == 2 ? Use.COMMAND : Use.WATCH, KEYS, Trait.UNKNOWN);
    }

    static Program random(SplittableRandom random, List<String> keys) {
        Use use = random.nextInt(5) == 0 ? Use.READ : FOLLOWING.get(random.nextInt(FOLLOWING.size()));
        List<String> used = keys.stream().filter(_ -> random.nextInt(5) < 3).toList();
        Trait trait = random.nextBoolean() ? Trait.NONE : Trait.values()[random.nextInt(Trait.values().length)];
        return new Program(trait == Trait.UNGATED ? Use.WATCH : use, used, trait);
    }

    String service() {
        return (trait == Trait.UNKNOWN ? "other-" : "web-") + String.join("", keys);
    }

    boolean usesAny(List<String> changed) {
        return !Collections.disjoint(keys, changed);
    }

    boolean hasCheck() {
        return trait != Trait.UNGATED && use != Use.COMMAND;
    }

    /// Whether a rollout can know that this program would reveal a bad value.
    boolean isTester() {
        return trait == Trait.NONE && use != Use.READ;
    }

    boolean canTest(String key) {
        return isTester() && keys.contains(key);
    }

    /// The commands of a key and its readers are different programs, so a value can break either group alone.
    List<String> groups(List<String> changed) {
        return changed.stream()
                .filter(keys::contains)
                .map(key -> (use == Use.COMMAND ? "commands of " : "readers of ") + key)
                .toList();
    }

    /// The answer of its member to the question about users.
    Use answer(String key) {
        if (trait == Trait.UNKNOWN) {
            return Use.UNKNOWN;
        }
        return keys.contains(key) ? use : Use.NONE;
    }
}
