package dev.rumor.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.protocol.version.ClusterVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Keeps the cluster version in the file `node`. The version 0.N has the format N, and every release refuses a
/// directory with a higher format than its own.
///
/// The line `cluster-version=` repeats the version. It also marks a finished migration of the keys, so it must exist.
@NullMarked
public final class DirectoryFormat {

    /// The highest format that this release can open.
    static final int NEWEST = 8;

    /// The format of a new directory until its first start has created the store of the keys. With a higher one, a
    /// missing store would count as lost keys.
    static final int WITHOUT_STORE = 1;

    private static final Pattern FORMAT = Pattern.compile("(?m)^(\\s*format[\\s=:]+)(\\d+)");
    private static final Pattern VERSION = Pattern.compile("(?m)^cluster-version=0\\.\\d+");

    private final Disk disk;
    private volatile ClusterVersion required = ClusterVersion.LOWEST;
    private volatile ClusterVersion saved = ClusterVersion.LOWEST;

    public DirectoryFormat(Disk disk) {
        this.disk = disk;
    }

    /// Returns the saved version, or the lowest one of this release if that is higher.
    public ClusterVersion load() throws IOException {
        if (hasNodeFile()) {
            saved = saved.max(new ClusterVersion(0, number()));
        }
        return saved;
    }

    /// A store can also use a [Disk] that is not a [DataDirectory].
    private boolean hasNodeFile() throws IOException {
        return disk.fileNames().contains(DataDirectory.NODE_FILE);
    }

    /// Gives a new, restored or migrated directory a format of this release. Call it only when the store has all keys.
    public void complete() throws IOException {
        write(load());
    }

    /// Does not wait for the disk.
    public void require(ClusterVersion version) {
        if (version.major() != 0 || version.minor() > NEWEST) {
            throw new IllegalArgumentException("the cluster version " + version + " has no format");
        }
        required = version;
    }

    /// Makes the required version durable. Each thread that writes to the directory calls this before each write.
    public void save() throws IOException {
        ClusterVersion version = required;
        if (saved.isBefore(version)) {
            raise(version);
        }
    }

    private synchronized void raise(ClusterVersion version) throws IOException {
        if (saved.isBefore(version) && hasNodeFile()) {
            write(version);
        }
        saved = saved.max(version);
    }

    /// Usually only digits change. They are overwritten, which needs no free space. A longer text replaces the file.
    void write(ClusterVersion version) throws IOException {
        String before = text();
        String formatted = FORMAT.matcher(before).replaceFirst("$1" + version.minor());
        Matcher line = VERSION.matcher(formatted);
        String after = line.find()
                ? line.replaceFirst("cluster-version=" + version)
                : formatted.stripTrailing() + "\ncluster-version=" + version + "\n";
        if (after.length() != before.length()) {
            disk.replace(DataDirectory.NODE_FILE, after.getBytes(ISO_8859_1));
            return;
        }
        try (Disk.File file = disk.open(DataDirectory.NODE_FILE)) {
            file.write(ByteBuffer.wrap(after.getBytes(ISO_8859_1)), 0);
            file.sync();
        }
    }

    /// The format in the file. Before a migration, it can be that of any earlier release.
    public int number() throws IOException {
        Matcher line = FORMAT.matcher(text());
        if (!line.find()) {
            throw new IOException("the file '" + DataDirectory.NODE_FILE + "' has no line 'format='");
        }
        return Integer.parseInt(line.group(2));
    }

    public boolean hasVersionLine() throws IOException {
        return VERSION.matcher(text()).find();
    }

    /// This encoding keeps all other bytes of the file.
    private String text() throws IOException {
        return new String(disk.read(DataDirectory.NODE_FILE), ISO_8859_1);
    }
}
