package dev.rumor.trial.history;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.client.KeyValue;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The values of the trial. Each write has its own label, such as `v17-800`, which determines all 800 bytes of the
/// value. The history therefore needs only the label.
final class Values {

    static final int MIN_BYTES = 20;
    static final int MAX_BYTES = 2_000;

    private static final Pattern LABEL = Pattern.compile("v\\d+-(\\d{1,4})(?= )");
    private static final AtomicLong COUNTER = new AtomicLong();

    private Values() {}

    static String newLabel(int size) {
        return "v" + COUNTER.incrementAndGet() + "-" + size;
    }

    static byte[] bytes(String label) {
        int size = Integer.parseInt(label.substring(label.indexOf('-') + 1));
        return Arrays.copyOf((label + " ").repeat(size / label.length() + 1).getBytes(ISO_8859_1), size);
    }

    /// Returns null for a deletion. A damaged value gets a label that no write has.
    static String label(KeyValue value) {
        if (value.isDeleted()) {
            return null;
        }
        Matcher label = LABEL.matcher(new String(value.value(), ISO_8859_1));
        boolean isIntact = label.lookingAt() && Arrays.equals(value.value(), bytes(label.group()));
        return isIntact ? label.group() : "damaged value " + value.id();
    }
}
