package dev.rumor.client.cli.files;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// The owner, the group, the permissions and the [FileAcl] of a file. Each of them can be unset.
@NullMarked
public record FileAccess(int user, int group, int mode, String acl) {

    static final int UNSET = -1;
    static final FileAccess NONE = new FileAccess(UNSET, UNSET, UNSET);
    static final FileAccess PRIVATE_DIRECTORY = new FileAccess(UNSET, UNSET, 0700);

    static final boolean IS_SUPPORTED =
            FileSystems.getDefault().supportedFileAttributeViews().contains("unix");

    FileAccess(int user, int group, int mode) {
        this(user, group, mode, FileAcl.UNSET);
    }

    /// Returns [#NONE] on systems without POSIX permissions.
    public static FileAccess of(Path file) throws IOException {
        FileAccess plain = withoutAcl(file);
        return new FileAccess(plain.user, plain.group, plain.mode, FileAcl.of(file));
    }

    static FileAccess withoutAcl(Path file) throws IOException {
        if (!IS_SUPPORTED) {
            return NONE;
        }
        Map<String, Object> all = Files.readAttributes(file, "unix:uid,gid,mode", LinkOption.NOFOLLOW_LINKS);
        return new FileAccess(get(all, "uid"), get(all, "gid"), get(all, "mode") & 0777);
    }

    private static int get(Map<String, Object> attributes, String name) {
        return (Integer) Objects.requireNonNull(attributes.get(name));
    }

    /// Takes the parts that are not set from `other`.
    FileAccess or(FileAccess other) {
        return new FileAccess(
                user == UNSET ? other.user : user,
                group == UNSET ? other.group : group,
                mode == UNSET ? other.mode : mode,
                acl.equals(FileAcl.UNSET) ? other.acl : acl);
    }

    boolean isMetBy(FileAccess actual) {
        return or(actual).equals(actual);
    }

    /// No step admits a reader that neither the old nor the new access admits.
    void applyTo(Path file) throws IOException {
        if (equals(NONE)) {
            return;
        }
        FileAccess actual = acl.equals(FileAcl.UNSET) ? withoutAcl(file) : of(file);
        FileAccess wanted = or(actual);
        boolean changesAcl = ExtendedAttributes.ARE_SUPPORTED && !wanted.acl.equals(actual.acl);
        // Without its list, a file gives the permissions of the mask to its group.
        int interim = actual.mode & wanted.mode & (changesAcl ? 0700 : 0777) | actual.mode & 0700;
        set(file, "unix:mode", actual.mode, interim);
        set(file, "unix:gid", actual.group, wanted.group);
        set(file, "unix:uid", actual.user, wanted.user);
        if (changesAcl) {
            FileAcl.set(file, wanted.acl, interim);
        }
        set(file, "unix:mode", interim, wanted.mode);
    }

    private static void set(Path file, String attribute, int actual, int wanted) throws IOException {
        if (wanted != UNSET && wanted != actual) {
            Files.setAttribute(file, attribute, wanted, LinkOption.NOFOLLOW_LINKS);
        }
    }

    String owner() {
        return user + ":" + group;
    }

    /// Release 0.5 writes and reads only the first three parts.
    String encode() {
        return user + " " + group + " " + Integer.toString(mode, 8) + " " + acl;
    }

    static FileAccess decode(String text) {
        String[] parts = text.split(" ");
        return new FileAccess(
                Integer.parseInt(parts[0]),
                Integer.parseInt(parts[1]),
                Integer.parseInt(parts[2], 8),
                parts.length > 3 ? parts[3] : FileAcl.UNSET);
    }
}
