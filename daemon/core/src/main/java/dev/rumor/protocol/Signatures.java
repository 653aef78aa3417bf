package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;

/// The cryptography that a host with security provides to its node. Keys and signatures are in Base64. No method
/// blocks, or throws an exception for invalid input.
public interface Signatures {

    /// The public key of this node.
    String key();

    /// See [Proof#admission]. It changes with the certificate of this node.
    String admission();

    /// Signs a statement with the key of this node.
    Proof sign(String statement);

    boolean isSigned(String statement, String signature, String key);

    /// Whether the owner of the key has written this run under the origin of the run.
    boolean isSigned(Run run, String key);

    /// Whether a run that was written with the key of this node ends at this position. The *seal* is a part of the
    /// hash that only this key can compute, so it remains after the run and its signature are trimmed or damaged.
    /// It has only 32 bits: limit the attempts of each peer.
    boolean hasOwnSeal(Origin origin, Position position);

    /// A hash that only the owner of the key of this node can compute.
    long keyedHash(String statement);

    /// Whether a client with the role `admin` has signed the statement.
    boolean isSignedByAdmin(String statement, String signature);

    /// Whether a certificate authority assigns the names. Otherwise, a name belongs to the first key that uses it.
    boolean hasAuthority();

    /// Whether the authority has given this name to the key of the proof. True if there is no authority.
    boolean isAdmitted(String name, Proof proof);
}
