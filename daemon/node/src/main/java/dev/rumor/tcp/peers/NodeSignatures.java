package dev.rumor.tcp.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.security.NodeKey;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.records.RunCodec;
import java.util.Base64;

/// Signs and verifies runs and entries of the member list with Ed25519.
///
/// The origin signs each run when it writes the run. A node verifies the signature only if another member sends
/// the run, and before it stores the run. Readers therefore never see a forged record.
public final class NodeSignatures implements Signatures {

    private final NodeSecurity security;
    private final String cluster;

    public NodeSignatures(NodeSecurity security, String cluster) {
        this.security = security;
        this.cluster = cluster;
    }

    @Override
    public String key() {
        return encode(security.key().publicKey());
    }

    @Override
    public String admission() {
        return encode(security.admission());
    }

    @Override
    public Proof sign(String statement) {
        return new Proof(key(), admission(), encode(security.key().sign(statement.getBytes(UTF_8))));
    }

    /// Encodes and signs the next run of this node.
    public Run encode(Effect.AppendOwn own) {
        Run run = RunCodec.encode(own);
        return sign(own.isSealed() ? run.withHash(sealedHash(run.origin(), run.end())) : run);
    }

    private long sealedHash(Origin origin, Position end) {
        long content = end.hash() & ~RunCodec.SEAL_MASK;
        String statement = "seal " + cluster + " " + origin + " " + end.number() + " " + content;
        return content | keyedHash(statement) & RunCodec.SEAL_MASK;
    }

    @Override
    public long keyedHash(String statement) {
        return security.key().keyedHash(statement.getBytes(UTF_8));
    }

    @Override
    public boolean hasOwnSeal(Origin origin, Position position) {
        return position.hash() == sealedHash(origin, position);
    }

    public Run sign(Run run) {
        return run.withSignature(security.key().sign(statement(run)));
    }

    /// Contains the whole digest, because the 64 bits of the running hash are too few against an attacker.
    private byte[] statement(Run run) {
        byte[] digest = RunCodec.digest(run);
        String seal = run.end().hash() == RunCodec.hash(digest)
                ? ""
                : " " + (run.end().hash() & RunCodec.SEAL_MASK);
        return ("run " + cluster + " " + run.origin() + " " + run.previous().number() + " " + encode(digest) + seal)
                .getBytes(UTF_8);
    }

    @Override
    public boolean isSigned(String statement, String signature, String key) {
        return NodeKey.verify(decode(key), statement.getBytes(UTF_8), decode(signature));
    }

    @Override
    public boolean isSigned(Run run, String key) {
        return NodeKey.verify(decode(key), statement(run), run.signature());
    }

    @Override
    public boolean isSignedByAdmin(String statement, String signature) {
        return security.isSignedByAdmin(statement.getBytes(UTF_8), decode(signature));
    }

    @Override
    public boolean hasAuthority() {
        return security.hasAuthority();
    }

    @Override
    public boolean isAdmitted(String name, Proof proof) {
        return security.isAdmitted(name, decode(proof.key()), decode(proof.admission()));
    }

    static String encode(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /// The decoder of messages has checked the format.
    private static byte[] decode(String text) {
        return Base64.getDecoder().decode(text);
    }
}
