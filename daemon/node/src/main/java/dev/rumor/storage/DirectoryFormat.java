package dev.rumor.storage;

import dev.rumor.protocol.version.ClusterVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Keeps the cluster version in the line `format=` of the file `node`, because every release refuses a directory
/// with a higher format than its own. The cluster version 0.N has the format N. Until the version has risen above
/// 0.2, the format is 1, which releases 0.1 and 0.2 both write.
///
/// A change overwrites one digit. It is therefore atomic, and needs no free space.
@NullMarked
public final class DirectoryFormat {

    /// The highest format that this release can open.
    static final int NEWEST = 4;

    private static final Pattern LINE = Pattern.compile("(?m)^\\s*format[\\s=:]+(\\d)");

    private final Disk disk;
    private volatile ClusterVersion required = ClusterVersion.V0_2;
    private volatile ClusterVersion saved = ClusterVersion.V0_2;

    public DirectoryFormat(Disk disk) {
        this.disk = disk;
    }

    /// Returns the saved version, after raising it to the one that the stored records need.
    public ClusterVersion load(ClusterVersion needed) throws IOException {
        if (hasNodeFile()) {
            try (Disk.File file = disk.open(DataDirectory.NODE_FILE)) {
                saved = saved.max(
                        new ClusterVersion(0, Integer.parseInt(findLine(file).group(1))));
            }
        }
        require(needed);
        save();
        return saved;
    }

    /// A store can also use a [Disk] that is not a [DataDirectory].
    private boolean hasNodeFile() throws IOException {
        return disk.fileNames().contains(DataDirectory.NODE_FILE);
    }

    private static Matcher findLine(Disk.File file) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(file.size()));
        file.read(content, 0);
        // In this encoding, the index of a character is its position in the file.
        Matcher line = LINE.matcher(new String(content.array(), StandardCharsets.ISO_8859_1));
        if (!line.find()) {
            throw new IOException("the file '" + DataDirectory.NODE_FILE + "' has no line 'format='");
        }
        return line;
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
            write(version);
        }
    }

    private synchronized void write(ClusterVersion version) throws IOException {
        if (saved.isBefore(version) && hasNodeFile()) {
            try (Disk.File file = disk.open(DataDirectory.NODE_FILE)) {
                byte[] digit = {(byte) ('0' + version.minor())};
                file.write(ByteBuffer.wrap(digit), findLine(file).start(1));
                file.sync();
            }
        }
        saved = saved.max(version);
    }
}
