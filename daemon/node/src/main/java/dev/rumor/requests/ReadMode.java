package dev.rumor.requests;

import dev.rumor.usage.ShortText;

/// How a session reads keys.
///
/// @param stated see [dev.rumor.api.Session#named]
/// @param isStable whether reads ignore staged values
record ReadMode(String stated, boolean isInspecting, boolean isStable) {

    static final ReadMode DEFAULT = new ReadMode("anonymous", false, false);

    private static final int MAX_NAME_CHARACTERS = 64;

    ReadMode named(String name) {
        return name.isBlank() ? this : new ReadMode(ShortText.first(name, MAX_NAME_CHARACTERS), isInspecting, isStable);
    }

    ReadMode inspecting() {
        return new ReadMode(stated, true, isStable);
    }

    ReadMode stable() {
        return new ReadMode(stated, true, true);
    }
}
