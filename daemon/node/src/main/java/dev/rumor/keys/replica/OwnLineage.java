package dev.rumor.keys.replica;

import dev.rumor.host.feature.HostedLineage;
import dev.rumor.keys.replica.RestoreRefusals.Kind;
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
    private boolean hadKeys;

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
            mark = new RestoreMark(System.currentTimeMillis(), null);
            save();
        }
        hasChosen = mark.millis() > 0 || knowsOthers(known);
        hadKeys = keys.map().latestTimestamp() > 0;
    }

    /// The last member of a cluster is alone, but it is no new node.
    private static boolean knowsOthers(KnownMembers known) {
        return !known.isAlone()
                || known.removals().stream()
                        .anyMatch(each ->
                                !each.origin().name().equals(known.self().name()));
    }

    @Override
    public Lineage current(KnownMembers known) {
        boolean isFree = isEmpty() || !hasChosen && !knowsOthers(known);
        return new Lineage(mark.millis(), founder(known), isFree, isEmpty(), mergedRestore, false);
    }

    private boolean isEmpty() {
        return !hasChosen && (keys.contact().isWaiting() || keys.map().latestTimestamp() == 0);
    }

    private @Nullable Origin founder(KnownMembers known) {
        return mark.millis() > 0 && mark.founder() == null ? known.self() : mark.founder();
    }

    @Override
    public boolean isSearching() {
        return !hasChosen && keys.contact().isWaiting();
    }

    @Override
    public boolean hadKeys() {
        return hadKeys;
    }

    @Override
    public boolean isWriter(Origin origin) {
        return keys.map().applied(origin) > 0 || keys.map().timestamp(origin) > 0;
    }

    @Override
    public boolean linked(KnownMembers known, String name, Lineage peer) {
        boolean wasFree = current(known).isFree();
        hasChosen |= !peer.isEmpty();
        keys.restoreRefusals().remove(name);
        if (peer.restoredMillis() > mark.millis()) {
            mark = new RestoreMark(peer.restoredMillis(), peer.founder());
            keys.restoreRefusals().clear();
        }
        mark = new RestoreMark(mark.millis(), founder(known));
        if (!mark.equals(saved)) {
            save();
        }
        return wasFree && hasChosen;
    }

    @Override
    public void refused(String name, Lineage peer, boolean wasSought, Explanation reason) {
        Kind ofOldSide = wasSought ? Kind.REPLACED : Kind.RESTORED_PEER;
        keys.restoreRefusals().add(name, mark.millis() > peer.restoredMillis() ? Kind.OLD_PEER : ofOldSide, reason);
    }

    @Override
    public boolean isReplaced() {
        return keys.restoreRefusals().replacedSince() > 0;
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
