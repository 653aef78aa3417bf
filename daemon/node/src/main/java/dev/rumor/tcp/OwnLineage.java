package dev.rumor.tcp;

import dev.rumor.host.keys.KeyValues;
import dev.rumor.protocol.KnownMembers;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.RestoreMark;
import dev.rumor.wire.Lineage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Keeps the [Lineage] of this node up to date. A new node is free until its first link to a peer with keys, so seeds
/// on both sides of a restore lead it to only one of them. Runs on the node's event loop.
@NullMarked
final class OwnLineage {

    private static final ClusterVersion FIRST_RELEASE = new ClusterVersion(0, 5);

    private final Optional<Path> directory;
    private final String mergedRestore;
    private final KeyValues keys;
    private final Logger log;
    private RestoreMark mark;
    private RestoreMark saved;
    private boolean hasChosen;

    /// Reads a file, so do not call it on the event loop.
    ///
    /// @param directory empty for an ephemeral node
    OwnLineage(Optional<Path> directory, String mergedRestore, KeyValues keys, Logger log) throws IOException {
        this.directory = directory;
        this.mergedRestore = mergedRestore;
        this.keys = keys;
        this.log = log;
        this.saved = directory.isPresent() ? RestoreMark.read(directory.get()) : RestoreMark.NONE;
        this.mark = saved;
    }

    void start(KnownMembers known) {
        if (mark.millis() == 0 && keys.contact().isRestored()) { // by release 0.4
            mark = new RestoreMark(System.currentTimeMillis(), null);
            save();
        }
        hasChosen = mark.millis() > 0 || !known.isAlone();
    }

    Lineage current(KnownMembers known) {
        // A node can learn of a member through an empty peer, and an earlier release would accept it from any side.
        hasChosen = hasChosen || known.hasOtherMemberBefore(FIRST_RELEASE);
        boolean isEmpty =
                !hasChosen && (keys.contact().isWaiting() || keys.map().latestTimestamp() == 0);
        boolean isFree = isEmpty || !hasChosen && known.isAlone();
        long joined = known.named(known.self().name()).map(Member::joinedMillis).orElseGet(System::currentTimeMillis);
        return new Lineage(mark.millis(), founder(known), isFree ? 0 : Math.max(1, joined), isEmpty, mergedRestore);
    }

    private @Nullable Origin founder(KnownMembers known) {
        return mark.millis() > 0 && mark.founder() == null ? known.self() : mark.founder();
    }

    /// Whether this node still expects to find its cluster through its own seeds.
    boolean isSearching() {
        return !hasChosen && keys.contact().isWaiting();
    }

    /// Call this before the first message of an accepted peer. Returns whether a free node has chosen its cluster.
    boolean linked(KnownMembers known, @Nullable Lineage peer) {
        boolean wasFree = current(known).isFree();
        mark = peer != null && peer.restoredMillis() > mark.millis()
                ? new RestoreMark(peer.restoredMillis(), peer.founder())
                : new RestoreMark(mark.millis(), founder(known));
        hasChosen |= peer == null || !peer.isEmpty();
        if (mark.millis() > 0 && !mark.equals(saved)) {
            save();
        }
        return wasFree && hasChosen;
    }

    /// Blocks the event loop, once for each restore, because the file must be durable before the keys of that cluster.
    private void save() {
        try {
            if (directory.isPresent()) {
                mark.write(directory.get());
            }
            saved = mark;
        } catch (IOException failed) {
            log.error(
                    "cannot save that this cluster was restored: {}; before a restart, remove the original cluster"
                            + " from --seeds",
                    DataDirectory.reason(failed));
        }
    }
}
