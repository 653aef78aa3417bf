package dev.rumor.client.shared;

import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.client.text.PastTime;
import dev.rumor.client.text.UserText;
import java.time.ZonedDateTime;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads the state that a revert returns to, for the command and for HTTP. All methods throw an
/// [IllegalArgumentException] with a message for users.
@NullMarked
public final class RevertTarget {

    private RevertTarget() {}

    /// @param target the id of a write, or a [PastTime]; null for the previous value
    public static Revert ofKey(String key, @Nullable String target, ZonedDateTime now) {
        if (target == null) {
            return Revert.ofKey(key);
        }
        return isId(target)
                ? Revert.ofKey(key, RecordId.parse(UserText.value(target)))
                : Revert.ofKey(key, PastTime.parse(target, now));
    }

    /// @param isAll whether the user has asked for all keys
    public static Revert ofPrefix(String prefix, boolean isAll, @Nullable String target, ZonedDateTime now) {
        // An unset variable of a script must not revert all keys.
        if (prefix.isEmpty() && !isAll) {
            throw new IllegalArgumentException(
                    "the prefix must not be empty; to revert all keys, use --all (HTTP: all)");
        } else if (!prefix.isEmpty() && isAll) {
            throw new IllegalArgumentException("a revert has a prefix or --all, not both");
        }
        if (target == null || isId(target)) {
            throw new IllegalArgumentException("a prefix needs the time to return to, such as 10m or 14:30");
        }
        return Revert.ofPrefix(prefix, PastTime.parse(target, now));
    }

    private static boolean isId(String target) {
        return target.contains("~");
    }
}
