package dev.rumor.protocol.cluster;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// What a member states about itself, as names with values. Nodes sign, store and forward the names that they do
/// not know too.
///
/// @param pairs each as `name=value`, sorted
@NullMarked
public record Details(List<String> pairs) {

    public static final Details NONE = new Details(List.of());

    public static final int MAX_PAIRS = 64;
    public static final int MAX_PAIR_CHARACTERS = 256;

    /// The member has stopped cleanly. Its next start publishes an entry without this name.
    public static final String STOPPED = "stopped";

    /// The member has a disk, but its host can be destroyed at any time.
    public static final String TRANSIENT = "transient";

    /// The member cannot hold the keys of the cluster.
    public static final String TOO_SMALL = "too-small";

    /// The member was too small and has all keys again, but cannot save them. Only its own next start reads this.
    public static final String UNSAVED = "unsaved";

    /// The member cannot write to its disk. The value is a [DiskFault#label].
    public static final String DISK = "disk";

    /// The member has a disk fault, is too small, or still recovers from either, so routes avoid it. The value is the
    /// time since which it lacks records, in milliseconds since 1970, or 0 if it lacks none.
    public static final String BEHIND = "behind";

    /// The address on which the member serves HTTP. Its host can be a wildcard.
    public static final String HTTP = "http";

    /// The value of the member's tag `zone`. Links between zones are expensive.
    public static final String ZONE = "zone";

    /// The admin tokens in the member's access file. Only a member with security states them.
    public static final String ADMINS = "admins";

    /// The tag of the origin for which the member has a vote; see [dev.rumor.protocol.leases.Electorate].
    public static final String VOTER = "voter";

    public Details {
        pairs = List.copyOf(pairs);
    }

    /// Returns an empty string if the name has no value.
    public String get(String name) {
        for (String pair : pairs) {
            if (hasName(pair, name)) {
                return pair.substring(name.length() + 1);
            }
        }
        return "";
    }

    public boolean has(String name) {
        return !get(name).isEmpty();
    }

    /// @param value empty to remove the name
    public Details with(String name, String value) {
        List<String> changed = new ArrayList<>(pairs);
        changed.removeIf(pair -> hasName(pair, name));
        if (!value.isEmpty()) {
            changed.add(name + "=" + value);
            changed.sort(null);
        }
        return new Details(changed);
    }

    private static boolean hasName(String pair, String name) {
        return pair.startsWith(name) && pair.startsWith("=", name.length());
    }

    public boolean isEmpty() {
        return pairs.isEmpty();
    }
}
