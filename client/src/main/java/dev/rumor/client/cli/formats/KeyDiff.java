package dev.rumor.client.cli.formats;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Utf8;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Prints the changes of `--dry-run` and `--diff`.
@NullMarked
public record KeyDiff(Output out, boolean json) {

    /// The time for a comparison can grow with the square of the lines. A larger part counts as one change.
    private static final int MAX_COMPARED_LINES = 5_000;

    /// @param before the current value, if the key exists
    public void print(KeyChange change, @Nullable KeyValue before) {
        String key = change.key();
        if (json) {
            String action = change.value() == null ? "delete" : before == null ? "add" : "change";
            out.println(new JsonObject().put("key", key).put("action", action));
        } else if (change.value() == null) {
            line("-", key, before == null ? "(absent)" : InputKey.shorten(TerminalText.escape(before.value())));
        } else if (before == null) {
            line("+", key, InputKey.shorten(TerminalText.escape(change.value())));
        } else if (Arrays.equals(before.value(), change.value())) {
            line("~", key, "(the same value is written again)");
        } else {
            printChangedLines(key, lines(before.value()), lines(change.value()));
        }
    }

    private static List<String> lines(byte[] value) {
        return Utf8.decode(value)
                .map(text -> List.of(text.split("\n", -1)))
                .orElseGet(() -> List.of("(" + Quantity.bytes(value.length) + " of binary data)"));
    }

    private void printChangedLines(String key, List<String> before, List<String> after) {
        int common = before.equals(after) ? 0 : Math.min(before.size(), after.size());
        int head = 0;
        while (head < common && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < common
                && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
            tail++;
        }
        boolean isNumbered = before.size() > 1 || after.size() > 1;
        List<String> removed = before.subList(head, before.size() - tail);
        List<String> added = after.subList(head, after.size() - tail);
        int first = head + 1;
        IntFunction<String> place = index -> isNumbered ? key + ":" + (first + index) : key;
        if (common == 0 || removed.size() + added.size() > MAX_COMPARED_LINES) {
            printLines("-", new Chunk<>(0, removed), place);
            printLines("+", new Chunk<>(0, added), place);
            return;
        }
        for (AbstractDelta<String> delta : DiffUtils.diff(removed, added).getDeltas()) {
            printLines("-", delta.getSource(), place);
            printLines("+", delta.getTarget(), place);
        }
    }

    private void printLines(String sign, Chunk<String> lines, IntFunction<String> place) {
        for (int k = 0; k < lines.size(); k++) {
            line(sign, place.apply(lines.getPosition() + k), lines.getLines().get(k));
        }
    }

    private void line(String sign, String place, String text) {
        // A byte order mark is invisible, and can be the only difference.
        out.println(TerminalText.escape(sign + " " + place + "  " + text.replace("\uFEFF", "\\ufeff")));
    }
}
