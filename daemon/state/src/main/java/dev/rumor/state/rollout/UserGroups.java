package dev.rumor.state.rollout;

import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A set of groups of users. Each key has two groups: the members that apply it with a command, and those whose
/// checked programs read it. One member of a group can test the key for all others. If a rollout names several
/// services, each has one more group after those of the keys, so that it gets a canary. The last group has the
/// members that take part only for their [OtherServices].
///
/// @param bits never modified
@NullMarked
record UserGroups(BitSet bits) {

    static final UserGroups NONE = new UserGroups(new BitSet());

    static int bit(int key, boolean isCommand) {
        return 2 * key + (isCommand ? 0 : 1);
    }

    /// The groups of the members that apply these keys with a command.
    static UserGroups ofCommands(IntStream keys) {
        BitSet bits = new BitSet();
        keys.forEach(key -> bits.set(bit(key, true)));
        return new UserGroups(bits);
    }

    static UserGroups union(Stream<UserGroups> all) {
        BitSet union = new BitSet();
        all.forEach(each -> union.or(each.bits));
        return new UserGroups(union);
    }

    UserGroups without(UserGroups other) {
        BitSet rest = (BitSet) bits.clone();
        rest.andNot(other.bits);
        return new UserGroups(rest);
    }

    UserGroups within(UserGroups other) {
        BitSet both = (BitSet) bits.clone();
        both.and(other.bits);
        return new UserGroups(both);
    }

    boolean intersects(UserGroups other) {
        return bits.intersects(other.bits);
    }

    boolean isEmpty() {
        return bits.isEmpty();
    }

    boolean canTest(int key) {
        return bits.get(bit(key, true)) || bits.get(bit(key, false));
    }
}
