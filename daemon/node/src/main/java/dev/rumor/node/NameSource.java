package dev.rumor.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.storage.DataDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// The file in a [DefaultDirectory] that says where its name comes from.
///
/// @param hasJoined whether the node had seeds when this host last started it
@NullMarked
record NameSource(Kind kind, boolean hasJoined) {

    enum Kind {
        /// The directory was created for a `--name`.
        OPTION,
        THIS_HOST,
        /// Another machine has created the directory, or it is a copy.
        OTHER_HOST,
        /// For example, no release after 0.7 has opened it.
        UNKNOWN
    }

    static final String FILE = "name-source";

    private static final String OPTION = "option";
    private static final String HOST = "host ";
    private static final String JOINED = " joined";

    static NameSource read(Path directory) {
        String text = readLine(directory.resolve(FILE));
        if (text.replace(JOINED, "").equals(identity(directory))) {
            return new NameSource(Kind.THIS_HOST, text.endsWith(JOINED));
        }
        Kind other = text.matches(HOST + "\\d+ \\d+(" + JOINED + ")?") ? Kind.OTHER_HOST : Kind.UNKNOWN;
        return new NameSource(text.equals(OPTION) ? Kind.OPTION : other, false);
    }

    /// Notes either this host or the option.
    void write(DataDirectory directory) {
        String text = kind == Kind.THIS_HOST ? identity(directory.path()) + (hasJoined ? JOINED : "") : OPTION;
        try {
            directory.disk().replace(FILE, (text + "\n").getBytes(ISO_8859_1));
        } catch (IOException failed) {
            // A daemon must start on a full disk. Without the file, a renamed host refuses to start.
        }
    }

    /// The clone of a disk has another machine id, and a copy of the files has another inode. The id is confidential.
    private static String identity(Path directory) {
        int machine = readLine(Path.of("/etc/machine-id")).hashCode();
        try {
            long inode = (Long) Files.getAttribute(directory, "unix:ino");
            return HOST + Integer.toUnsignedString(machine) + " " + Long.toUnsignedString(inode);
        } catch (IOException unknown) {
            return HOST;
        }
    }

    private static String readLine(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            return new String(content.readNBytes(128), ISO_8859_1).strip();
        } catch (IOException absent) {
            return "";
        }
    }
}
