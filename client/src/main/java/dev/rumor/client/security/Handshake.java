package dev.rumor.client.security;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLException;

/// The four messages that authenticate both sides of a TLS connection. Each message starts with its length in two
/// bytes.
///
/// 1. The connecting side sends its role in one byte, and 32 random bytes.
/// 2. The node sends 32 random bytes, and its proofs.
/// 3. The connecting side checks the node, and sends its own proofs. A client can put the id of a process before them.
/// 4. The node sends an empty message, or the reason for its refusal in UTF-8.
///
/// A proof is a signature over the role, both random values and both TLS certificates. A man in the middle has
/// another certificate, so it cannot use the proofs that it receives. A node proves its identity key, and then the
/// key of each secret. A client proves the key of its token, or nothing if it has a certificate.
public final class Handshake {

    /// The only refusal after which a client should try again.
    public static final String NOT_READY = "the node is not ready: it does not know the grants of its cluster yet";

    public static final String TLS_VERSION = "TLSv1.3";
    public static final int MAX_MESSAGE_BYTES = 1_024;

    /// The role of a node that has opened the connection.
    public static final byte PEER = 'P';

    public static final byte CLIENT = 'C';

    /// The role of the node that has accepted the connection.
    public static final byte SERVER = 'S';

    public static final int PROOF_BYTES = Encoding.KEY_BYTES + SigningKey.SIGNATURE_BYTES;

    private static final int MAX_PROOFS = 3;

    /// An Ed25519 public key and its signature.
    public record Proof(byte[] key, byte[] signature) {

        public byte[] encode() {
            return ByteBuffer.allocate(PROOF_BYTES).put(key).put(signature).array();
        }

        public static Proof decode(byte[] bytes, int start) {
            int middle = start + Encoding.KEY_BYTES;
            return new Proof(
                    Arrays.copyOfRange(bytes, start, middle), Arrays.copyOfRange(bytes, middle, start + PROOF_BYTES));
        }
    }

    /// The signatures of TLS 1.3. In the order of the JDK, a node with a secret would choose its slow key of P-256.
    ///
    /// Ed448 must follow ECDSA. If a security policy forbids Ed25519, the JDK of the node would otherwise choose
    /// its key of Ed25519 for Ed448, and fail.
    public static String[] ed25519First() {
        return """
            ed25519 ecdsa_secp256r1_sha256 ecdsa_secp384r1_sha384 ecdsa_secp521r1_sha512 ed448 \
            rsa_pss_rsae_sha256 rsa_pss_rsae_sha384 rsa_pss_rsae_sha512 rsa_pss_pss_sha256 rsa_pss_pss_sha384 \
            rsa_pss_pss_sha512 rsa_pkcs1_sha256 rsa_pkcs1_sha384 rsa_pkcs1_sha512""".split(" ");
    }

    /// The first message.
    public static byte[] greeting(byte role) {
        return ByteBuffer.allocate(1 + Encoding.KEY_BYTES)
                .put(role)
                .put(Encoding.random())
                .array();
    }

    /// The bytes that the side with this role signs.
    ///
    /// @param challenge the random bytes of the second message
    /// @param server the certificates of the node that has accepted the connection
    /// @param client the certificates of the other side; may be empty
    public static byte[] statement(
            byte role, byte[] greeting, byte[] challenge, List<X509Certificate> server, List<X509Certificate> client) {
        return Encoding.hash("handshake", new byte[] {role}, greeting, challenge, first(server), first(client));
    }

    private static byte[] first(List<X509Certificate> chain) {
        return chain.isEmpty() ? new byte[0] : Certificates.encode(chain.subList(0, 1));
    }

    /// Encodes a message with its length.
    public static byte[] frame(byte[] start, List<Proof> proofs) {
        int size = start.length + proofs.size() * PROOF_BYTES;
        ByteBuffer frame =
                ByteBuffer.allocate(Short.BYTES + size).putShort((short) size).put(start);
        proofs.forEach(each -> frame.put(each.encode()));
        return frame.array();
    }

    /// The start of a client's third message. A consumer or a watch runs on after a refusal, so the node must still
    /// count it. The id grants no right, and only a trusted node receives it.
    ///
    /// @param process 0 for none
    public static byte[] encodeProcess(long process) {
        return process == 0
                ? new byte[0]
                : ByteBuffer.allocate(Long.BYTES).putLong(process).array();
    }

    /// Returns the id in a client's third message; 0 if it has none.
    public static long decodeProcess(byte[] message) {
        return message.length % PROOF_BYTES == Long.BYTES
                ? ByteBuffer.wrap(message).getLong()
                : 0;
    }

    /// Decodes the proofs from this position to the end of the message.
    public static List<Proof> proofs(byte[] message, int start) throws SSLException {
        int size = message.length - start;
        if (size < 0 || size % PROOF_BYTES != 0 || size > MAX_PROOFS * PROOF_BYTES) {
            throw invalid();
        }
        List<Proof> proofs = new ArrayList<>();
        for (int position = start; position < message.length; position += PROOF_BYTES) {
            proofs.add(Proof.decode(message, position));
        }
        return proofs;
    }

    public static SSLException invalid() {
        return new SSLException("it sent an invalid handshake");
    }

    private Handshake() {}
}
