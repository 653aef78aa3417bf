package dev.rumor.client;

import dev.rumor.client.security.AccessList;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A token or a certificate in the list of [AccessClient].
@NullMarked
public final class AccessEntry extends ResultValue {

    public static final String CERTIFICATE = AccessList.CERTIFICATE;

    public static final String GRANT = AccessList.GRANT;
    public static final String FILE = AccessList.FILE;

    public static final String ACTIVE = AccessList.ACTIVE;
    public static final String EXPIRED = AccessList.EXPIRED;
    public static final String REVOKED = AccessList.REVOKED;
    /// The grant does not count, because one of its signers is no longer an admin.
    public static final String ORPHANED = "orphaned";

    private final String name;
    private final String id;
    private final String source;
    private final String rights;
    private final String state;
    private final Optional<String> signer;
    private final Optional<Instant> time;
    private final Optional<Instant> expires;

    AccessEntry(
            String name,
            String id,
            String source,
            String rights,
            String state,
            Optional<String> signer,
            Optional<Instant> time,
            Optional<Instant> expires) {
        this.name = name;
        this.id = id;
        this.source = source;
        this.rights = rights;
        this.state = state;
        this.signer = signer;
        this.time = time;
        this.expires = expires;
    }

    public String name() {
        return name;
    }

    /// [#CERTIFICATE] for a name of the access file that has no active token.
    public String id() {
        return id;
    }

    /// [#GRANT] or [#FILE].
    public String source() {
        return source;
    }

    /// Words as in an access file; empty after a revocation.
    public String rights() {
        return rights;
    }

    /// [#ACTIVE], [#EXPIRED], [#REVOKED], [#ORPHANED], or a state of a later release.
    public String state() {
        return state;
    }

    /// The admin who has signed the grant or the revocation.
    public Optional<String> signer() {
        return signer;
    }

    /// The time of this signature.
    public Optional<Instant> time() {
        return time;
    }

    public Optional<Instant> expires() {
        return expires;
    }

    @Override
    List<Object> content() {
        return List.of(name, id, source, rights, state, signer, time, expires);
    }
}
