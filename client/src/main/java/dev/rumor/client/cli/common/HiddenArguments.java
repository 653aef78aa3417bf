package dev.rumor.client.cli.common;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/// The arguments that the launcher passes in the environment, so that `pgrep -f` does not see them.
@NullMarked
public final class HiddenArguments {

    /// The position follows, from 1.
    public static final String PREFIX = "RUMOR_ARGUMENT_";

    private HiddenArguments() {}

    /// The count is a system property, because a process can inherit variables.
    public static String[] appendTo(String[] visible) {
        int count = Integer.getInteger("rumor.arguments", 0);
        String[] all = Arrays.copyOf(visible, visible.length + count);
        for (int k = 0; k < count; k++) {
            all[visible.length + k] = System.getenv().getOrDefault(PREFIX + (k + 1), "");
        }
        return all;
    }
}
