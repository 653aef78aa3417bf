package dev.rumor.client.cli.common;

import org.jspecify.annotations.NullMarked;

/// The arguments that the launcher passes in the environment, so that `pgrep -f` does not see them.
@NullMarked
public final class HiddenArguments {

    /// The position follows, from 1.
    public static final String PREFIX = "RUMOR_ARGUMENT_";

    private HiddenArguments() {}

    /// The launcher has replaced each of them with the name of its variable.
    public static String[] reveal(String[] visible) {
        String[] all = visible.clone();
        for (int k = 0; k < all.length; k++) {
            if (all[k].startsWith(PREFIX)) {
                all[k] = System.getenv().getOrDefault(all[k], all[k]);
            }
        }
        return all;
    }
}
