package dev.rumor.storage;

import dev.rumor.protocol.version.ClusterVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Keeps the format and the cluster version in the file `node`. Every release refuses a directory with a higher
/// format than its own.
///
/// The line `cluster-version=` counts only in a directory with the store of format 4. Otherwise, the cluster version
/// 0.N has the format N, and the version 0.2 has the format 1, which releases 0.1 and 0.2 both write.
///
/// A change overwrites one digit. It is therefore atomic, and needs no free space.
@NullMarked
public final class DirectoryFormat {

    /// The highest format that this release can open.
    static final int NEWEST = 8;

    /// The first format with the store of the keys.
    private static final int STORE = 4;

    private static final Pattern FORMAT = Pattern.compile("(?m)^\\s*format[\\s=:]+(\\d)");
    private static final Pattern VERSION = Pattern.compile("(?m)^cluster-version=0\\.(\\d)");

    private final Disk disk;
    private volatile ClusterVersion required = ClusterVersion.V0_2;
    private volatile ClusterVersion saved = ClusterVersion.V0_2;

    public DirectoryFormat(Disk disk) {
        this.disk = disk;
    }

    /// Returns the saved version, after raising it to the one that the stored records need.
    public ClusterVersion load(ClusterVersion needed) throws IOException {
        if (hasNodeFile()) {
            saved = saved.max(new ClusterVersion(0, digit(versionLine())));
        }
        require(needed);
        save();
        return saved;
    }

    /// A store can also use a [Disk] that is not a [DataDirectory].
    private boolean hasNodeFile() throws IOException {
        return disk.fileNames().contains(DataDirectory.NODE_FILE);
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
            // The format comes first, because release 0.4 refuses a directory only for its format.
            if (version.minor() > STORE || versionLine() == FORMAT) {
                setDigit(FORMAT, version.minor());
            }
            if (hasVersionLine()) {
                setDigit(VERSION, version.minor());
            }
        }
        saved = saved.max(version);
    }

    // --- the store of the keys

    /// Whether the store has the keys, and not the files of earlier releases.
    public boolean hasStore() throws IOException {
        boolean hasOldFiles = disk.fileNames().stream().anyMatch(name -> name.equals("state") || name.equals("notes"));
        return digit(FORMAT) >= STORE && (hasVersionLine() || !hasOldFiles);
    }

    private boolean hasVersionLine() throws IOException {
        return VERSION.matcher(text()).find();
    }

    /// From now on, releases without the store refuse the directory.
    public void switchToStore() throws IOException {
        int minor = load(ClusterVersion.V0_2).minor();
        if (hasVersionLine()) {
            setDigit(VERSION, minor);
        } else {
            byte[] longer = (text().stripTrailing() + "\ncluster-version=0." + minor + "\n")
                    .getBytes(StandardCharsets.ISO_8859_1);
            disk.replace(DataDirectory.NODE_FILE, longer);
        }
        setDigit(FORMAT, Math.max(STORE, minor));
    }

    /// From now on, the release of the cluster version opens the directory.
    public void switchToOldFiles() throws IOException {
        setDigit(FORMAT, digit(VERSION) == ClusterVersion.V0_2.minor() ? 1 : digit(VERSION));
    }

    // --- digits

    private Pattern versionLine() throws IOException {
        return digit(FORMAT) == STORE && hasVersionLine() ? VERSION : FORMAT;
    }

    /// In this encoding, the index of a character is its position in the file.
    private String text() throws IOException {
        return new String(disk.read(DataDirectory.NODE_FILE), StandardCharsets.ISO_8859_1);
    }

    private Matcher find(Pattern pattern) throws IOException {
        Matcher line = pattern.matcher(text());
        if (!line.find()) {
            throw new IOException("the file '" + DataDirectory.NODE_FILE + "' has no line 'format='");
        }
        return line;
    }

    private int digit(Pattern line) throws IOException {
        return Integer.parseInt(find(line).group(1));
    }

    private void setDigit(Pattern line, int digit) throws IOException {
        int position = find(line).start(1);
        try (Disk.File file = disk.open(DataDirectory.NODE_FILE)) {
            file.write(ByteBuffer.wrap(new byte[] {(byte) ('0' + digit)}), position);
            file.sync();
        }
    }
}
