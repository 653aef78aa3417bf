package dev.rumor.state.entry;

import org.jspecify.annotations.NullMarked;

/// The keys that Rumor writes for itself. They are replicated like other keys, but clients do not see them. They
/// begin with a control character, which the key of a client cannot contain.
@NullMarked
public final class SystemKeys {

    private static final String PREFIX = "\u0001";

    /// The names `member/NAME/PATH` belong to the member NAME, and every map ignores the writes of other members.
    /// With [Lifetime#WHILE_UP], such a value ends with the membership, but is not hidden during an absence.
    public static final String OWNED = "member/";

    /// The names `schema/PATTERN` are the rules for values.
    public static final String RULES = "schema/";

    /// The names `external/NODE` and `external/NODE/PATH` describe a host without a daemon. Any member writes them.
    public static final String EXTERNAL = "external/";

    private SystemKeys() {}

    public static String ownedBy(String member, String path) {
        return PREFIX + OWNED + member + "/" + path;
    }

    public static boolean isOwned(String key) {
        return key.startsWith(PREFIX + OWNED);
    }

    public static boolean isRule(String key) {
        return key.startsWith(PREFIX + RULES);
    }

    public static boolean isExternal(String key) {
        return key.startsWith(PREFIX + EXTERNAL);
    }

    /// Whether the key belongs to another member than the writer of the entry.
    public static boolean hasWrongWriter(KeyEntry entry) {
        return isOwned(entry.key())
                && !entry.key().startsWith(ownedBy(entry.writer().name(), ""));
    }

    /// @param name has the same rules as the key of a client
    public static String of(String name) {
        return PREFIX + name;
    }

    public static boolean contains(String key) {
        return key.startsWith(PREFIX);
    }

    /// Like [Change#findProblem], but also accepts system keys.
    public static String findProblem(String key) {
        return Change.findProblem(contains(key) ? key.substring(PREFIX.length()) : key);
    }
}
