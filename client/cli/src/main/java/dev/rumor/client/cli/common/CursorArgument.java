package dev.rumor.client.cli.common;

import dev.rumor.client.text.SmallFiles;
import dev.rumor.client.text.UserText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.NullMarked;

/// The value of an option for a cursor. Linux limits an argument to 128 KiB, which a cursor of about 4,000 origins
/// exceeds, so `@FILE` stands for the content of a file.
@NullMarked
public final class CursorArgument {

    public static final String HELP = "@FILE reads the cursor from a file.";

    public static final String SUFFIX_FLAG = "--suffixes";
    public static final String SUFFIX_HELP =
            "With --json, print cursor_suffix instead of a long cursor: a text to append to the previous cursor.";

    private CursorArgument() {}

    public static String parse(String text) {
        String value = UserText.value(text);
        return value.startsWith("@") ? read(value.substring(1)) : value;
    }

    private static String read(String file) {
        try {
            String cursor = UserText.value(SmallFiles.readText(UserText.path(file)));
            if (cursor.isEmpty()) {
                // An empty cursor would repeat all records, or would wait for nothing.
                throw new IllegalArgumentException("the file " + file + " is empty");
            }
            return cursor;
        } catch (NoSuchFileException missing) {
            throw new IllegalArgumentException("the file " + file + " does not exist", missing);
        } catch (IOException failed) {
            throw new IllegalArgumentException("cannot read " + file + ": " + failed.getMessage(), failed);
        }
    }
}
