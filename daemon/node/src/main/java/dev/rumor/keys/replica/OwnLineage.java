package dev.rumor.keys.replica;

import dev.rumor.host.feature.HostedLineage;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.RestoreMark;
import dev.rumor.wire.peers.Lineage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Keeps the [Lineage] of this node up to date. A new node is free until its first link to a peer with keys, so seeds
/// on both sides of a restore lead it to only one of them. Runs on the node's event loop.
@NullMarked
public final class OwnLineage implements HostedLineage {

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
    public OwnLineage(Optional<Path> directory, String mergedRestore, KeyValues keys, Logger log) throws IOException {
        this.directory = directory;
        this.mergedRestore = mergedRestore;
        this.keys = keys;
        this.log = log;
        this.saved = directory.isPresent() ? RestoreMark.read(directory.get()) : RestoreMark.NONE;
        this.mark = saved;
    }

    public void start(KnownMembers known) {
        if (mark.millis() == 0 && keys.contact().isRestored()) { // by release 0.4
            mark = new RestoreMark(System.currentTimeMillis(), null, 0);
            save();
        }
        hasChosen = mark.millis() > 0 || !known.isAlone();
    }

    @Override
    public Lineage current(KnownMembers known) {
        boolean isFree = isEmpty() || !hasChosen && known.isAlone();
        return new Lineage(mark.millis(), founder(known), isFree ? 0 : joinedMillis(known), isEmpty(), mergedRestore);
    }

    private boolean isEmpty() {
        return !hasChosen && (keys.contact().isWaiting() || keys.map().latestTimestamp() == 0);
    }

    private long joinedMillis(KnownMembers known) {
        long ofEntry =
                known.named(known.self().name()).map(Member::joinedMillis).orElseGet(System::currentTimeMillis);
        return Math.max(1, Math.max(ofEntry, mark.joinedMillis()));
    }

    private @Nullable Origin founder(KnownMembers known) {
        return mark.millis() > 0 && mark.founder() == null ? known.self() : mark.founder();
    }

    @Override
    public boolean isSearching() {
        return !hasChosen && keys.contact().isWaiting();
    }

    @Override
    public boolean linked(KnownMembers known, @Nullable Lineage peer) {
        boolean wasFree = current(known).isFree();
        if (peer == null || !peer.isEmpty()) {
            choose();
        }
        mark = peer != null && peer.restoredMillis() > mark.millis()
                ? new RestoreMark(peer.restoredMillis(), peer.founder(), mark.joinedMillis())
                : new RestoreMark(mark.millis(), founder(known), mark.joinedMillis());
        noticed(peer);
        return wasFree && hasChosen;
    }

    private void choose() {
        if (isEmpty()) {
            mark = new RestoreMark(0, null, System.currentTimeMillis());
        }
        hasChosen = true;
    }

    /// A node needs the file only when it has learnt of a restore.
    @Override
    public void noticed(@Nullable Lineage peer) {
        if ((mark.millis() > 0 || peer != null && peer.restoredMillis() > 0) && !mark.equals(saved)) {
            save();
        }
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
                    "cannot save the file restore-mark: {}; before a restart, remove the nodes of other clusters"
                            + " from --seeds",
                    DataDirectory.reason(failed));
        }
    }
}
