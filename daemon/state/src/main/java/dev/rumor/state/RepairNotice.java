package dev.rumor.state;

import org.jspecify.annotations.NullMarked;

/// A system key that a node writes after a comparison has brought it a value whose record counted as applied.
///
/// The earlier cursors of that node cover the value, although their watchers lack it. These watchers can have moved
/// to any member, so all members reset the watchers that precede the notice.
@NullMarked
final class RepairNotice {

    static final String KEY = SystemKeys.of("repaired");

    private RepairNotice() {}

    static Draft draft() {
        return Draft.put(KEY, new byte[0]);
    }
}
