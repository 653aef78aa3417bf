package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.security.AccessList;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A token or a certificate in the list of [AccessClient].
@NullMarked
public final class AccessEntry extends WrappedResult<Contents.OfAccessEntry> {

    public static final String CERTIFICATE = AccessList.CERTIFICATE;

    public static final String GRANT = AccessList.GRANT;
    public static final String FILE = AccessList.FILE;

    public static final String ACTIVE = AccessList.ACTIVE;
    public static final String EXPIRED = AccessList.EXPIRED;
    public static final String REVOKED = AccessList.REVOKED;
    /// The grant does not count, because one of its signers is no longer an admin.
    public static final String ORPHANED = "orphaned";

    AccessEntry(Contents.OfAccessEntry content) {
        super(content);
    }

    public String name() {
        return content.name();
    }

    /// [#CERTIFICATE] for a name of the access file that has no active token.
    public String id() {
        return content.id();
    }

    /// [#GRANT] or [#FILE].
    public String source() {
        return content.source();
    }

    /// Words as in an access file; empty after a revocation.
    public String rights() {
        return content.rights();
    }

    /// [#ACTIVE], [#EXPIRED], [#REVOKED], [#ORPHANED], or a state of a later release.
    public String state() {
        return content.state();
    }

    /// The admin who has signed the grant or the revocation.
    public Optional<String> signer() {
        return content.signer();
    }

    /// The time of this signature.
    public Optional<Instant> time() {
        return content.time();
    }

    public Optional<Instant> expires() {
        return content.expires();
    }
}
