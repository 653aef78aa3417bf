package dev.rumor.protocol.cluster;

import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Describes which members one member hears. Only the member itself changes its report, and increases the version
/// each time. A report contains observations, never a verdict about another member.
///
/// @param version from 1 to [Member#MAX_VERSION]
/// @param contacts at most [#MAX_CONTACTS]
/// @param signature of [#statement], in Base64; empty without security
@NullMarked
public record Report(
        Origin origin, long version, Phase phase, List<Contact> contacts, HealthNotice health, String signature) {

    public static final int MAX_CONTACTS = 1_024;

    /// Versions follow the clock, so these are the versions of one minute.
    private static final int COVERED_VERSIONS = 60_000;

    public enum Phase {
        RUNNING,
        /// The process stops, but the applications on its host continue.
        RESTARTING,
        /// The host shuts down.
        ENDING,
        /// The process runs again after a pause, and its checks need time for new results.
        RESUMING
    }

    /// @param version the version of the member's report when the contact was lost, or 0
    /// @param heardMillis when the member was last heard, in milliseconds since 1970; 0 if never, or while it is
    ///     [State#HEARD]
    /// @param roundTripMicros 0 if it is unknown
    public record Contact(Origin member, State state, long version, long heardMillis, int roundTripMicros) {}

    public enum State {
        /// Heartbeats arrive in both directions.
        HEARD,
        /// The heartbeats have ended.
        LOST,
        /// Other members reach the member, but this one has tried in vain for some time.
        BROKEN
    }

    public Report {
        if (version < 1 || version > Member.MAX_VERSION) {
            throw new IllegalArgumentException("the version of a report is 1 to 2^50, not " + version);
        }
        if (contacts.size() > MAX_CONTACTS) {
            throw new IllegalArgumentException(
                    "a report has at most " + MAX_CONTACTS + " contacts, not " + contacts.size());
        }
        contacts = List.copyOf(contacts);
    }

    public Report(Origin origin, long version, Phase phase, List<Contact> contacts, String signature) {
        this(origin, version, phase, contacts, HealthNotice.NONE, signature);
    }

    public boolean hears(Origin member) {
        for (Contact each : contacts) {
            if (each.state == State.HEARD && each.member.equals(member)) {
                return true;
            }
        }
        return false;
    }

    public Report withSignature(String newSignature) {
        return new Report(origin, version, phase, contacts, health, newSignature);
    }

    /// The text that the member signs. Two different reports never have the same text.
    public String statement(String cluster) {
        StringBuilder text = new StringBuilder("report " + cluster + " " + origin + " " + version + " " + phase);
        for (Contact each : contacts) {
            text.append(" " + each.member + " " + each.state + " " + each.version + " " + each.heardMillis + " "
                    + each.roundTripMicros);
        }
        return text.append(health.statement()).toString();
    }

    /// Names this report in offers and requests: the hash of the origin, followed by the lower half of the version.
    public long id() {
        return (long) origin.hashCode() << Integer.SIZE | Integer.toUnsignedLong((int) version);
    }

    public static int originHashOf(long id) {
        return (int) (id >>> Integer.SIZE);
    }

    /// Whether the id names this report, or one that it has just replaced. The answer can be wrong if two origins have
    /// the same hash. The comparison of all [#versionHash] values then finds the difference.
    public boolean covers(long id) {
        return originHashOf(id) == origin.hashCode()
                && Integer.compareUnsigned((int) version - (int) id, COVERED_VERSIONS) < 0;
    }

    public long versionHash() {
        return Hash.combine(Hash.of(origin), version);
    }
}
