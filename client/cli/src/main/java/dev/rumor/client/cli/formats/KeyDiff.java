package dev.rumor.client.cli.formats;

import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Utf8;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Prints the changes of `--dry-run` and `--diff`.
@NullMarked
public record KeyDiff(Output out, boolean json, HiddenValues hidden) {

    /// For each key, and separately for removed and added lines, so that a replaced list shows both.
    private static final int MAX_SHOWN_LINES = 200;

    /// @param before the current value, if the key exists
    public void print(KeyChange change, @Nullable KeyValue before) {
        String key = change.key();
        if (json) {
            String action = change.value() == null ? "delete" : before == null ? "add" : "change";
            out.println(new JsonObject().put("key", key).put("action", action));
        } else if (ManifestKey.matches(key)) {
            line(change.value() == null ? "-" : before == null ? "+" : "~", key, "(the signed list of keys)");
        } else if (change.value() == null) {
            line("-", key, before == null ? "(absent)" : beginning(key, before.value()));
        } else if (before == null) {
            line("+", key, beginning(key, change.value()));
        } else if (Arrays.equals(before.value(), change.value())) {
            line("~", key, "(the same value is written again)");
        } else if (hidden.hides(key)) {
            line("~", key, "");
        } else {
            printChangedLines(key, text(before.value()), text(change.value()));
        }
    }

    /// Like [#print], but also shows the lines of a new file.
    public void printFile(String path, byte @Nullable [] before, byte @Nullable [] after) {
        if (after == null) {
            line("-", path, "(deleted)");
        } else if (hidden.hides(path)) {
            line(before == null ? "+" : "~", path, "");
        } else if (before == null && after.length == 0) {
            line("+", path, "(empty)");
        } else {
            printChangedLines(path, before == null ? "" : text(before), text(after));
        }
    }

    private String beginning(String key, byte[] value) {
        return hidden.hides(key) ? "" : KeyWording.shorten(TerminalText.escape(value));
    }

    private static String text(byte[] value) {
        return Utf8.decode(value).orElseGet(() -> "(" + Quantity.bytes(value.length) + " of binary data)");
    }

    private void printChangedLines(String key, String before, String after) {
        if (before.equals(after)) { // binary values of the same size
            line("-", key, before);
            line("+", key, after);
            return;
        }
        Optional<TextDiff> diff = TextDiff.of(before, after);
        if (diff.isEmpty()) {
            line("~", key, "(the value changes, but it is too long for a comparison)");
            return;
        }
        printEdits(key, diff.get().edits(), before.contains("\n") || after.contains("\n"));
        if (diff.get().ignoresOrder()) {
            line("~", key, "(too many lines differ, so changes of their order are not shown)");
        }
    }

    private void printEdits(String key, List<TextDiff.Edit> edits, boolean isNumbered) {
        int removed = 0;
        int added = 0;
        for (TextDiff.Edit edit : edits) {
            TextPart part = edit.part();
            int count = edit.sign() == '-' ? ++removed : ++added;
            if (count <= MAX_SHOWN_LINES) {
                String column = part.column() > 0 ? ":" + part.column() : "";
                String place = isNumbered || part.column() > 0 ? key + ":" + part.line() + column : key;
                line(String.valueOf(edit.sign()), place, part.text().replace("\n", ""));
            }
        }
        if (Math.max(removed, added) > MAX_SHOWN_LINES) {
            line(
                    "~",
                    key,
                    "(" + Quantity.number(removed) + " removed and " + Quantity.number(added) + " added lines; at most "
                            + MAX_SHOWN_LINES + " of each are shown)");
        }
    }

    private void line(String sign, String place, String text) {
        // A byte order mark is invisible, and can be the only difference.
        String rest = text.isEmpty() ? "" : "  " + text.replace("\uFEFF", "\\ufeff");
        out.println(TerminalText.escape(sign + " " + place + rest));
    }
}
