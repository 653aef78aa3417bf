package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// The client that has made a write.
///
/// @param name any text, so escape it before you display it
/// @param isVerified whether the name is that of a token or certificate; otherwise the client has stated it
@NullMarked
public record Author(String name, boolean isVerified) {

    @Override
    public String toString() {
        return isVerified ? name : name + " (unverified)";
    }
}
