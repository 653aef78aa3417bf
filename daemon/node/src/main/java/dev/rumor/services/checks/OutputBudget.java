package dev.rumor.services.checks;

import dev.rumor.client.CheckStatus;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/// Limits the total size of the outputs of checks. No capacity refuses a status, so this shortens its output instead.
///
/// Each check can hold one passing and one other output. The two kinds have separate budgets, so that passing checks
/// leave room for the reasons of failures.
final class OutputBudget {

    /// Every output can have this size in UTF-8. Only the rest counts.
    private static final int FREE_BYTES = 64;

    private static final String MARK = "...";

    private final Part passing;
    private final Part failing;

    OutputBudget(int bytesPerKind) {
        passing = new Part(bytesPerKind);
        failing = new Part(bytesPerKind);
    }

    /// Replaces the output of this kind, and returns the text that the check may keep.
    String admit(String id, CheckStatus status, String output) {
        return (status == CheckStatus.PASSING ? passing : failing).admit(id, output);
    }

    void release(String id) {
        passing.release(id);
        failing.release(id);
    }

    private static final class Part {

        private final Map<String, Integer> used = new HashMap<>();
        private int available;

        Part(int bytes) {
            available = bytes;
        }

        String admit(String id, String output) {
            release(id);
            byte[] utf8 = output.getBytes(StandardCharsets.UTF_8);
            int counted = utf8.length - FREE_BYTES;
            if (counted > available) {
                return shorten(utf8);
            }
            if (counted > 0) {
                used.put(id, counted);
                available -= counted;
            }
            return output;
        }

        void release(String id) {
            available += used.getOrDefault(id, 0);
            used.remove(id);
        }
    }

    /// Cuts between two characters.
    private static String shorten(byte[] utf8) {
        int end = FREE_BYTES - MARK.length();
        while ((utf8[end] & 0xC0) == 0x80) {
            end--;
        }
        return new String(utf8, 0, end, StandardCharsets.UTF_8) + MARK;
    }
}
