package dev.rumor.node;

import dev.rumor.node.NameSource.Kind;
import dev.rumor.settings.ConfigSources;
import dev.rumor.storage.DataDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Chooses the data directory of a node without `--data-dir`, so that a renamed host keeps its data.
///
/// A directory with another name can also belong to another daemon, to a host with the same home directory, or to the
/// original of a clone. So each one has a [NameSource].
///
/// @param cluster contains one data directory for each name
/// @param chosen the setting `name`
/// @param joins whether the node gets the keys from its seeds
@NullMarked
record DefaultDirectory(Path cluster, String host, Optional<String> chosen, boolean joins, boolean isTransient) {

    private static final int MAX_LISTED = 10;

    static DefaultDirectory of(ConfigSources sources) {
        return new DefaultDirectory(
                StateDirectory.in(sources.environment()).resolve(sources.get(NodeSettings.CLUSTER)),
                HostName.asNodeName(),
                sources.find(NodeSettings.NAME),
                !sources.get(NodeSettings.FIRST)
                        && !sources.get(NodeSettings.SEEDS).isEmpty(),
                sources.get(NodeSettings.TRANSIENT));
    }

    Path path() {
        Path own = cluster.resolve(chosen.orElse(host));
        if (chosen.isPresent()) {
            return own;
        }
        Path ofRelease02 = cluster.resolve(HostName.UNKNOWN);
        if (DataDirectory.exists(ofRelease02)
                && (!DataDirectory.exists(own) || HostName.ifResolvable().isEmpty())) {
            return ofRelease02;
        }
        List<Path> former = DataDirectory.exists(own)
                ? List.of()
                : others().filter(this::isFormer).toList();
        return former.size() == 1 ? former.getFirst() : own;
    }

    /// Refuses to create a directory beside one that may have the data of this node.
    void check(Path path) throws IOException {
        if (DataDirectory.exists(path)) {
            return;
        }
        Path state = Objects.requireNonNull(cluster.getParent());
        String startEmpty = "; to start without that data, run it once with --data-dir " + path;
        if (DataDirectory.exists(state) && !DataDirectory.isInUse(state)) {
            throw new IOException("the data directory " + path + " is new, but " + state
                    + " has the data of a node; to use it, start with --data-dir " + state + startEmpty);
        }
        List<String> names = others().filter(each -> isNamedAfterHost() && (isFormer(each) || mayBeFormer(each)))
                .map(each -> each.getFileName().toString())
                .limit(MAX_LISTED)
                .toList();
        if (!names.isEmpty()) {
            throw new IOException("the data directory " + path + " is new, but there is data of "
                    + String.join(", ", names) + " beside it; if this host was renamed, start with --name "
                    + (names.size() == 1 ? names.getFirst() : "OLD-NAME") + startEmpty);
        }
    }

    /// A transient node has left its cluster at each stop, so it loses nothing as a new member.
    private Stream<Path> others() {
        File[] all = isTransient && joins ? null : cluster.toFile().listFiles();
        return all == null
                ? Stream.of()
                : Stream.of(all).map(File::toPath).filter(DataDirectory::exists).sorted();
    }

    private boolean isNamedAfterHost() {
        return chosen.orElse(host).equals(host);
    }

    /// A package starts the daemon before the host has its name and its seeds. Many hosts would keep the same name.
    private boolean isFormer(Path other) {
        NameSource source = NameSource.read(other);
        return source.kind() == Kind.THIS_HOST
                && (!joins || !DataDirectory.isInUse(other) && (source.hasJoined() || hasKeys(other)));
    }

    /// A clone with seeds becomes a new member, and copies the keys of its cluster.
    private boolean mayBeFormer(Path other) {
        return chosen.isEmpty()
                && switch (NameSource.read(other).kind()) {
                    case OPTION, THIS_HOST -> false;
                    case OTHER_HOST -> !joins && !DataDirectory.isInUse(other) && hasKeys(other);
                    case UNKNOWN -> !DataDirectory.isInUse(other) && (!joins || hasKeys(other));
                };
    }

    private static boolean hasKeys(Path directory) {
        try (StoppedNode node = StoppedNode.open(directory)) {
            return node.mayHaveKeys();
        } catch (IOException unknown) {
            return true;
        }
    }

    DataDirectory open(Path path, String name) throws IOException {
        check(path);
        boolean isNew = !DataDirectory.exists(path);
        DataDirectory directory = DataDirectory.open(path, name);
        note(directory, isNew);
        return directory;
    }

    /// A copy keeps the note of its original.
    private void note(DataDirectory directory, boolean isNew) {
        NameSource saved = NameSource.read(directory.path());
        boolean isUnknown = saved.kind() == Kind.UNKNOWN;
        if (saved.kind() == Kind.THIS_HOST ? saved.hasJoined() != joins : isUnknown && isNamedAfterHost()) {
            new NameSource(Kind.THIS_HOST, joins).write(directory);
        } else if (isUnknown && isNew) {
            new NameSource(Kind.OPTION, false).write(directory);
        }
    }
}
