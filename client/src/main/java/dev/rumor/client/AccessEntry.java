package dev.rumor.client;

import dev.rumor.client.security.AccessList;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A token or a certificate in the list of [AccessClient].
///
/// @param id [#CERTIFICATE] for a name of the access file that has no active token
/// @param source [#GRANT] or [#FILE]
/// @param rights words as in an access file; empty after a revocation
/// @param state [#ACTIVE], [#EXPIRED], [#REVOKED], [#ORPHANED], or a state of a later release
/// @param signer the admin who has signed the grant or the revocation
/// @param time the time of this signature
@NullMarked
public record AccessEntry(
        String name,
        String id,
        String source,
        String rights,
        String state,
        Optional<String> signer,
        Optional<Instant> time,
        Optional<Instant> expires) {

    public static final String CERTIFICATE = AccessList.CERTIFICATE;

    public static final String GRANT = AccessList.GRANT;
    public static final String FILE = AccessList.FILE;

    public static final String ACTIVE = AccessList.ACTIVE;
    public static final String EXPIRED = AccessList.EXPIRED;
    public static final String REVOKED = AccessList.REVOKED;
    /// The grant does not count, because one of its signers is no longer an admin.
    public static final String ORPHANED = "orphaned";
}
