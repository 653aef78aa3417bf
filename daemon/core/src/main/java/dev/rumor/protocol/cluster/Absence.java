package dev.rumor.protocol.cluster;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;

/// The member is absent. A node saves this entry for its next start.
///
/// It is no part of the member list, so a node ignores one that a peer sends.
///
/// @param version the newest version of the member that was known when it became unreachable
public record Absence(Origin origin, long version) implements Entry {

    public Absence {
        if (version < 1 || version > Member.MAX_VERSION) {
            throw new IllegalArgumentException("the version of a member is 1 to 2^50, not " + version);
        }
    }

    @Override
    public Entry merge(Entry other) {
        return other instanceof Absence that && that.version > version ? that : this;
    }

    @Override
    public String key() {
        return "absence " + origin;
    }

    @Override
    public long contentHash() {
        return Hash.combine(Hash.combine(Hash.of(origin), version), 1);
    }
}
