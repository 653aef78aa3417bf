package dev.rumor.state.map;

import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.SystemKeys;
import org.jspecify.annotations.NullMarked;

/// A system key that a node writes after a comparison has brought it a value whose record counted as applied.
///
/// The earlier cursors of that node cover the value, although their watchers lack it. These watchers can have moved
/// to any member, so all members reset the watchers that precede the notice.
@NullMarked
public final class RepairNotice {

    static final String KEY = SystemKeys.of("repaired");

    private RepairNotice() {}

    public static Draft draft() {
        return Draft.put(KEY, new byte[0]);
    }
}
