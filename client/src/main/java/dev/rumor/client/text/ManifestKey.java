package dev.rumor.client.text;

import org.jspecify.annotations.NullMarked;

/// The key in which a signed prefix lists its other keys.
@NullMarked
public final class ManifestKey {

    public static final String NAME = ".rumor-manifest";

    private ManifestKey() {}

    public static boolean matches(String key) {
        return key.endsWith("/" + NAME);
    }
}
