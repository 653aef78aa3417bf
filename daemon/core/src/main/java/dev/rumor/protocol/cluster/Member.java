package dev.rumor.protocol.cluster;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.util.List;

/// Describes a member. Only the member itself changes this entry, and increases the version each time.
///
/// @param version from 1 to [#MAX_VERSION]
/// @param isActive whether the member has caught up with the cluster since it joined
/// @param joinedMillis when it joined, in milliseconds since 1970
/// @param isEphemeral whether the member loses its data when it stops, so that it cannot return
/// @param addresses `host:port` where others can connect to it; can be empty
/// @param software release of the program, see [dev.rumor.protocol.version.ClusterVersion]
public record Member(
        Origin origin,
        long version,
        boolean isActive,
        long joinedMillis,
        boolean isEphemeral,
        List<String> addresses,
        String software,
        Proof proof,
        Details details)
        implements Entry {

    /// Versions start at the wall clock in milliseconds, and no peer can raise them above this limit.
    public static final long MAX_VERSION = 1L << 50;

    /// Entries that were published at the cluster version 0.2 have no details, and end their `software` with this text
    /// instead of [Details#STOPPED]. They are signed, so they stay until their member returns.
    public static final String STOPPED_SUFFIX = " (stopped)";

    public Member {
        if (version < 1 || version > MAX_VERSION) {
            throw new IllegalArgumentException("the version of a member is 1 to 2^50, not " + version);
        }
        addresses = List.copyOf(addresses);
    }

    /// An entry without security.
    public Member(
            Origin origin,
            long version,
            boolean isActive,
            long joinedMillis,
            boolean isEphemeral,
            List<String> addresses,
            String software) {
        this(origin, version, isActive, joinedMillis, isEphemeral, addresses, software, Proof.NONE, Details.NONE);
    }

    public Member withProof(Proof newProof) {
        return new Member(origin, version, isActive, joinedMillis, isEphemeral, addresses, software, newProof, details);
    }

    /// The result needs a new signature.
    public Member withDetails(Details newDetails) {
        return new Member(origin, version, isActive, joinedMillis, isEphemeral, addresses, software, proof, newDetails);
    }

    /// The text that the member signs. Two different entries never have the same text.
    public String statement(String cluster) {
        StringBuilder text = new StringBuilder("member " + cluster + " " + origin + " " + version + " " + isActive + " "
                + joinedMillis + " " + isEphemeral);
        text.append(' ').append(software.length()).append(':').append(software);
        addresses.forEach(
                each -> text.append(' ').append(each.length()).append(':').append(each));
        for (String pair : details.pairs()) {
            text.append(" +").append(pair.length()).append(':').append(pair);
        }
        return text.toString();
    }

    public String name() {
        return origin.name();
    }

    /// Empty if the member has none. All such members form one zone.
    public String zone() {
        return details.get(Details.ZONE);
    }

    /// Whether the member has announced its stop.
    public boolean hasStopped() {
        return details.has(Details.STOPPED) || software.endsWith(STOPPED_SUFFIX);
    }

    /// The software without [#STOPPED_SUFFIX].
    public String release() {
        return software.replace(STOPPED_SUFFIX, "");
    }

    public Member withVersion(long newVersion, boolean active) {
        return new Member(
                origin, newVersion, active, joinedMillis, isEphemeral, addresses, software, Proof.NONE, details);
    }

    @Override
    public Entry merge(Entry other) {
        // A cloned directory can publish two entries with the same version.
        return other != this
                        && other instanceof Member that
                        && (that.version > version || that.version == version && that.contentHash() > contentHash())
                ? that
                : this;
    }

    @Override
    public String key() {
        return "member " + origin;
    }

    /// Peers compare this value, so it must not change. A comparison of two member lists calls this for each entry.
    @Override
    public long contentHash() {
        // The value of Objects.hash for these five fields, without its boxes and virtual calls.
        int rest = 31 + Boolean.hashCode(isActive);
        rest = 31 * rest + Long.hashCode(joinedMillis);
        rest = 31 * rest + Boolean.hashCode(isEphemeral);
        rest = 31 * rest + addressesHash();
        rest = 31 * rest + software.hashCode();
        long hash = Hash.combine(Hash.combine(Hash.of(origin), version), rest);
        return details.isEmpty() ? hash : Hash.combine(hash, details.pairs().hashCode());
    }

    /// The value of [List#hashCode].
    private int addressesHash() {
        int hash = 1;
        for (int k = 0; k < addresses.size(); k++) {
            hash = 31 * hash + addresses.get(k).hashCode();
        }
        return hash;
    }
}
