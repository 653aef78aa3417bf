package dev.rumor.state;

import org.jspecify.annotations.NullMarked;

/// The keys that Rumor writes for itself. They are replicated like other keys, but clients do not see them. They
/// begin with a control character, which the key of a client cannot contain.
@NullMarked
public final class SystemKeys {

    private static final String PREFIX = "\u0001";

    private SystemKeys() {}

    /// @param name has the same rules as the key of a client
    public static String of(String name) {
        return PREFIX + name;
    }

    public static boolean contains(String key) {
        return key.startsWith(PREFIX);
    }

    /// Like [Change#findProblem], but also accepts system keys.
    static String findProblem(String key) {
        return Change.findProblem(contains(key) ? key.substring(PREFIX.length()) : key);
    }
}
