package dev.rumor.client.cli.watch;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// The owner, the group and the permissions of a file. Each of them can be [#UNSET].
@NullMarked
record FileAccess(int user, int group, int mode) {

    static final int UNSET = -1;
    static final FileAccess NONE = new FileAccess(UNSET, UNSET, UNSET);

    static final boolean IS_SUPPORTED =
            FileSystems.getDefault().supportedFileAttributeViews().contains("unix");

    /// Returns [#NONE] on systems without POSIX permissions.
    static FileAccess of(Path file) throws IOException {
        return IS_SUPPORTED
                ? new FileAccess(get(file, "unix:uid"), get(file, "unix:gid"), get(file, "unix:mode") & 0777)
                : NONE;
    }

    private static int get(Path file, String attribute) throws IOException {
        return (Integer) Files.getAttribute(file, attribute, LinkOption.NOFOLLOW_LINKS);
    }

    /// Takes the parts that are not set from `other`.
    FileAccess or(FileAccess other) {
        return new FileAccess(
                user == UNSET ? other.user : user,
                group == UNSET ? other.group : group,
                mode == UNSET ? other.mode : mode);
    }

    boolean isMetBy(FileAccess actual) {
        return or(actual).equals(actual);
    }

    void applyTo(Path file) throws IOException {
        FileAccess actual = of(file);
        set(file, "unix:gid", actual.group, group);
        set(file, "unix:uid", actual.user, user);
        set(file, "unix:mode", actual.mode, mode);
    }

    private static void set(Path file, String attribute, int actual, int wanted) throws IOException {
        if (wanted != UNSET && wanted != actual) {
            Files.setAttribute(file, attribute, wanted, LinkOption.NOFOLLOW_LINKS);
        }
    }

    String encode() {
        return user + " " + group + " " + Integer.toString(mode, 8);
    }

    static FileAccess decode(String text) {
        String[] parts = text.split(" ");
        return new FileAccess(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2], 8));
    }
}
