package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// How a client appears among the users of the keys that it reads.
///
/// @param name the name of the program, which the daemon can shorten; may be empty
/// @param isInspecting whether the client only looks at values. Its reads neither make its host a user of the keys
///     nor test a staged value
@NullMarked
public record ClientIdentity(String name, boolean isInspecting) {

    /// A program that uses the keys, and states no name.
    public static final ClientIdentity UNNAMED = named("");

    public static final ClientIdentity INSPECTING = new ClientIdentity("", true);

    public ClientIdentity {
        Arguments.required(name, "name");
    }

    public static ClientIdentity named(String name) {
        return new ClientIdentity(name, false);
    }
}
