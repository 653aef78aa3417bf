package dev.rumor.client.security;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;

/// An Ed25519 key of a client. Nodes sign much more often, and use a faster library.
public final class SigningKey {

    public static final int SIGNATURE_BYTES = 64;

    private static final String ALGORITHM = "Ed25519";

    /// In X.509, these bytes precede each public key (RFC 8410).
    private static final byte[] PREFIX = {0x30, 0x2a, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x03, 0x21, 0x00};

    private final KeyPair keys;

    /// @param seed the private key
    SigningKey(byte[] seed) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
            generator.initialize(NamedParameterSpec.ED25519, new FixedSeed(seed));
            keys = generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        if (!Arrays.equals(seed, ((EdECPrivateKey) keys.getPrivate()).getBytes().orElse(null))) {
            throw new IllegalStateException("the security provider cannot import an Ed25519 key");
        }
    }

    /// Java computes a public key only when it generates a pair, so the generator receives the private key as its
    /// random bytes.
    private static final class FixedSeed extends SecureRandom {
        private static final long serialVersionUID = 1;
        private final byte[] seed;

        FixedSeed(byte[] seed) {
            this.seed = seed;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            System.arraycopy(seed, 0, bytes, 0, bytes.length);
        }
    }

    public byte[] publicKey() {
        byte[] encoded = keys.getPublic().getEncoded();
        return Arrays.copyOfRange(encoded, PREFIX.length, encoded.length);
    }

    public Handshake.Proof prove(byte[] statement) {
        try {
            Signature signer = Signature.getInstance(ALGORITHM);
            signer.initSign(keys.getPrivate());
            signer.update(statement);
            return new Handshake.Proof(publicKey(), signer.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public static boolean verify(Handshake.Proof proof, byte[] statement) {
        byte[] encoded = ByteBuffer.allocate(PREFIX.length + proof.key().length)
                .put(PREFIX)
                .put(proof.key())
                .array();
        try {
            Signature verifier = Signature.getInstance(ALGORITHM);
            verifier.initVerify(KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded)));
            verifier.update(statement);
            return verifier.verify(proof.signature());
        } catch (GeneralSecurityException invalid) {
            return false;
        }
    }
}
