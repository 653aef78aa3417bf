package dev.rumor.client.cli;

import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Utf8;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Prints the changes of `--dry-run`.
@NullMarked
record KeyDiff(Output out, boolean json) {

    /// @param before the current value, if the key exists
    void print(KeyChange change, @Nullable KeyValue before) {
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

    /// Omits the equal lines at the start and at the end.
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
        for (int k = head; k < before.size() - tail; k++) {
            line("-", isNumbered ? key + ":" + (k + 1) : key, before.get(k));
        }
        for (int k = head; k < after.size() - tail; k++) {
            line("+", isNumbered ? key + ":" + (k + 1) : key, after.get(k));
        }
    }

    private void line(String sign, String place, String text) {
        out.println(TerminalText.escape(sign + " " + place + "  " + text));
    }
}
