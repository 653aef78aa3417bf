package dev.rumor.state.rollout;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Each signed deployment also changes a manifest. No program reads it as a value, so a rollout assumes no users of it.
@NullMarked
public final class Manifests {

    private Manifests() {}

    /// The indexes of the manifests among the changed keys; none if no other key changes.
    public static BitSet accompanying(List<String> keys) {
        BitSet manifests = new BitSet();
        for (int k = 0; k < keys.size(); k++) {
            manifests.set(k, keys.get(k).endsWith("/.rumor-manifest"));
        }
        return manifests.cardinality() < keys.size() ? manifests : new BitSet();
    }
}
