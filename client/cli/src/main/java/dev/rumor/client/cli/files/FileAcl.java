package dev.rumor.client.cli.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/// The POSIX access control list of a file on Linux, as a text that the journal can store.
///
/// Three entries of a list are also the mode of the file. The text leaves their permissions out, so that a list
/// and a mode combine as with `chmod`.
@NullMarked
final class FileAcl {

    /// The list is unknown, or nobody has chosen one.
    static final String UNSET = "?";

    /// The file has only its mode.
    static final String ABSENT = "-";

    private static final String ATTRIBUTE = "system.posix_acl_access";

    // See linux/posix_acl_xattr.h: a version, and then a tag, the permissions and an id for each entry.
    private static final int HEADER_BYTES = 4;
    private static final int ENTRY_BYTES = 8;
    private static final short OWNER = 0x01;
    private static final short MASK = 0x10;
    private static final short OTHER = 0x20;

    private FileAcl() {}

    static String of(Path file) throws IOException {
        if (!ExtendedAttributes.ARE_SUPPORTED) {
            return UNSET;
        }
        return ExtendedAttributes.get(file, ATTRIBUTE)
                .map(list -> HexFormat.of().formatHex(withMode(list, 0)))
                .orElse(ABSENT);
    }

    /// A list also sets the mode, in the same step. [#ABSENT] removes a list, and leaves the mode.
    static void set(Path file, String acl, int mode) throws IOException {
        if (acl.equals(ABSENT)) {
            ExtendedAttributes.remove(file, ATTRIBUTE);
        } else {
            ExtendedAttributes.set(file, ATTRIBUTE, withMode(HexFormat.of().parseHex(acl), mode));
        }
    }

    /// Linux stores only the lists that differ from a mode, and each of them has a mask.
    private static byte[] withMode(byte[] list, int mode) {
        ByteBuffer entries = ByteBuffer.wrap(list).order(ByteOrder.LITTLE_ENDIAN);
        for (int start = HEADER_BYTES; start + ENTRY_BYTES <= list.length; start += ENTRY_BYTES) {
            int permissions = switch (entries.getShort(start)) {
                case OWNER -> mode >> 6;
                case MASK -> mode >> 3;
                case OTHER -> mode;
                default -> entries.getShort(start + 2);
            };
            entries.putShort(start + 2, (short) (permissions & 7));
        }
        return list;
    }
}
