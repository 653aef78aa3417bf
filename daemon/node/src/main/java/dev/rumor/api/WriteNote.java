package dev.rumor.api;

/// The statements of a client about its write.
///
/// @param user the name of the user; may be empty. The name of a token or certificate replaces it. A long name is cut
/// @param message the reason for the write, at most [#MAX_MESSAGE_BYTES]; may be empty
/// @param isRestore whether the values come from a backup. The restore of an admin is exempt from [Schemas]
public record WriteNote(String user, String message, boolean isRestore) {

    public static final WriteNote NONE = new WriteNote("", "");
    public static final int MAX_MESSAGE_BYTES = 1_024;

    public WriteNote(String user, String message) {
        this(user, message, false);
    }
}
