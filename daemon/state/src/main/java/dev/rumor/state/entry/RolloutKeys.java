package dev.rumor.state.entry;

import org.jspecify.annotations.NullMarked;

/// The system keys of rollouts. Each fact has its own key, so that concurrent writers cannot replace it with
/// another fact.
@NullMarked
public final class RolloutKeys {

    public static final String NAME = "rollout/";

    private static final String PREFIX = SystemKeys.of(NAME);
    private static final String REPORTS = "rollouts";

    private RolloutKeys() {}

    /// Whether the key describes a rollout. The reports of members have other keys.
    public static boolean contains(String key) {
        return key.startsWith(PREFIX);
    }

    public static String definition(String id) {
        return PREFIX + id;
    }

    public static boolean isDefinition(String key) {
        return contains(key) && key.equals(definition(idOf(key)));
    }

    public static String stage(String id, int index) {
        return definition(id) + "/stage/" + index;
    }

    public static String approval(String id, int stage) {
        return definition(id) + "/approval/" + stage;
    }

    public static boolean isApproval(String key) {
        return key.startsWith(definition(idOf(key)) + "/approval/");
    }

    /// The name, see [SystemKeys#of], below which entries move members of later stages into an earlier one.
    public static String substitutes(String id) {
        return NAME + id + "/substitute/";
    }

    /// The name below which entries select some members of a stage before the others.
    public static String waves(String id) {
        return NAME + id + "/wave/";
    }

    /// The name below which entries note the requests that leave no other entry with their author.
    public static String actions(String id, Enum<?> kind) {
        return NAME + id + "/action/" + kind.name() + "/";
    }

    /// The writer of this key advances the rollout. The value is the number of tolerated members.
    public static String takeover(String id) {
        return definition(id) + "/takeover";
    }

    public static String end(String id, Enum<?> cause) {
        return definition(id) + "/end/" + cause.name();
    }

    public static String undone(String id) {
        return definition(id) + "/undone";
    }

    public static String idOf(String key) {
        int slash = key.indexOf('/', PREFIX.length());
        return key.substring(PREFIX.length(), slash < 0 ? key.length() : slash);
    }

    /// A member replaces its earlier reports, so they need no cleanup.
    public static String reports(String member) {
        return SystemKeys.ownedBy(member, REPORTS);
    }

    public static boolean isReports(String key) {
        return SystemKeys.isOwned(key)
                && key.endsWith("/" + REPORTS)
                && key.chars().filter(c -> c == '/').count() == 2;
    }

    /// Whether the record only stops a rollout or reports on it. A member writes few of these for each rollout.
    public static boolean isUrgent(StateRecord record) {
        String key = record.changes().size() == 1 ? record.changes().getFirst().key() : "";
        return isReports(key) || contains(key) && key.startsWith(definition(idOf(key)) + "/end/");
    }
}
