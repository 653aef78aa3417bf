package dev.rumor.simulation;

import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;

/// Security without cryptography: the key of a node is its name. Simulated members are honest, so the simulator
/// checks only that a cluster still works if its members verify each other.
record SimulatedSignatures(String key, RecordEncoder encoder) implements Signatures {

    /// The signature of an admin for any statement.
    static final String APPROVAL = "admin";

    @Override
    public String admission() {
        return "";
    }

    @Override
    public Proof sign(String statement) {
        return new Proof(key, "", key + statement);
    }

    @Override
    public boolean isSigned(String statement, String signature, String signer) {
        return signature.equals(signer + statement);
    }

    @Override
    public boolean isSigned(Run run, String signer) {
        return run.origin().name().equals(signer);
    }

    @Override
    public long keyedHash(String statement) {
        return Hash.combine(key.hashCode(), statement.hashCode());
    }

    @Override
    public boolean hasOwnSeal(Origin origin, Position position) {
        return origin.name().equals(key) && encoder.isSealed(position);
    }

    @Override
    public boolean isSignedByAdmin(String statement, String signature) {
        return signature.equals(APPROVAL);
    }

    @Override
    public boolean hasAuthority() {
        return true;
    }

    @Override
    public boolean isAdmitted(String name, Proof proof) {
        return name.equals(proof.key());
    }
}
