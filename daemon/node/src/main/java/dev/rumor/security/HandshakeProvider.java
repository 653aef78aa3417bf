package dev.rumor.security;

import dev.rumor.client.security.Encoding;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Security;
import java.security.SignatureSpi;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.XECPrivateKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Objects;
import java.util.function.Supplier;
import javax.crypto.KeyAgreementSpi;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.bouncycastle.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Lets the TLS of the JDK use Ed25519 and X25519 of Bouncy Castle, which need a fraction of the time in a JVM that has
/// just started. The provider of Bouncy Castle itself would load hundreds of classes.
///
/// TLS uses only the providers of the whole JVM. This one has algorithms only in its [#SCOPE], so it does not affect an
/// application that embeds a node. It has only the operations of TLS. Other curves go to the next provider.
@NullMarked
final class HandshakeProvider extends Provider {

    private static final long serialVersionUID = 1;
    private static final ScopedValue<Boolean> IS_ACTIVE = ScopedValue.newInstance();

    /// Runs the steps of a TLS handshake.
    static final ScopedValue.Carrier SCOPE = ScopedValue.where(IS_ACTIVE, true);

    static {
        Security.insertProviderAt(new HandshakeProvider(), 1);
    }

    private HandshakeProvider() {
        super("Rumor", "1", "Ed25519 and X25519 for the TLS handshakes of Rumor");
    }

    @Override
    public @Nullable Service getService(String type, String algorithm) {
        if (!IS_ACTIVE.isBound()) {
            return null;
        }
        return switch (type + " " + algorithm) {
            case "Signature Ed25519" -> service(type, algorithm, Signer::new);
            case "KeyPairGenerator XDH" -> service(type, algorithm, Generator::new);
            case "KeyAgreement XDH" -> service(type, algorithm, Agreement::new);
            default -> null;
        };
    }

    private Service service(String type, String algorithm, Supplier<Object> factory) {
        return new Service(this, type, algorithm, getClass().getName() + "." + type, null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) {
                return factory.get();
            }
        };
    }

    private static boolean isCurve(@Nullable AlgorithmParameterSpec parameters, NamedParameterSpec curve) {
        return parameters instanceof NamedParameterSpec named && named.getName().equalsIgnoreCase(curve.getName());
    }

    private static byte[] publicBytes(Key key, NamedParameterSpec curve) throws InvalidKeyException {
        if (!(key instanceof PublicKey other && isCurve(other.getParams(), curve))) {
            throw new InvalidKeyException("not a public key of " + curve.getName());
        }
        return SubjectPublicKeyInfo.getInstance(key.getEncoded())
                .getPublicKeyData()
                .getOctets();
    }

    private static final class Signer extends SignatureSpi {

        private final ByteArrayOutputStream message = new ByteArrayOutputStream();
        private byte[] key = {};

        @Override
        protected void engineInitSign(PrivateKey own) throws InvalidKeyException {
            if (!(own instanceof EdECPrivateKey edwards && isCurve(own.getParams(), NamedParameterSpec.ED25519))) {
                throw new InvalidKeyException("not a private key of Ed25519");
            }
            key = edwards.getBytes().orElseThrow(InvalidKeyException::new);
            message.reset();
        }

        @Override
        protected void engineInitVerify(PublicKey other) throws InvalidKeyException {
            key = publicBytes(other, NamedParameterSpec.ED25519);
            message.reset();
        }

        @Override
        protected void engineUpdate(byte next) {
            message.write(next);
        }

        @Override
        protected void engineUpdate(byte[] bytes, int offset, int length) {
            message.write(bytes, offset, length);
        }

        @Override
        protected byte[] engineSign() {
            return new NodeKey(key).sign(takeMessage());
        }

        @Override
        protected boolean engineVerify(byte[] signature) {
            return NodeKey.verify(key, takeMessage(), signature);
        }

        private byte[] takeMessage() {
            byte[] bytes = message.toByteArray();
            message.reset();
            return bytes;
        }

        @Override
        @Deprecated
        protected void engineSetParameter(String name, Object value) {
            throw new UnsupportedOperationException();
        }

        @Override
        @Deprecated
        protected Object engineGetParameter(String name) {
            throw new UnsupportedOperationException();
        }
    }

    private static final class Generator extends KeyPairGeneratorSpi {

        @Override
        public void initialize(AlgorithmParameterSpec curve, SecureRandom random)
                throws InvalidAlgorithmParameterException {
            if (!isCurve(curve, NamedParameterSpec.X25519)) {
                throw new InvalidAlgorithmParameterException("not X25519");
            }
        }

        @Override
        public void initialize(int bits, SecureRandom random) {
            throw new UnsupportedOperationException();
        }

        @Override
        public KeyPair generateKeyPair() {
            byte[] scalar = Encoding.random();
            byte[] point = new byte[X25519.POINT_SIZE];
            X25519.generatePublicKey(scalar, 0, point, 0);
            BigInteger coordinate = new BigInteger(1, Arrays.reverse(point));
            try {
                KeyFactory keys = KeyFactory.getInstance("XDH");
                return new KeyPair(
                        keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, coordinate)),
                        keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, scalar)));
            } catch (GeneralSecurityException e) {
                throw new ProviderException(e);
            }
        }
    }

    private static final class Agreement extends KeyAgreementSpi {

        private byte[] scalar = {};
        private byte @Nullable [] secret;

        @Override
        protected void engineInit(Key key, SecureRandom random) throws InvalidKeyException {
            if (!(key instanceof XECPrivateKey own && isCurve(own.getParams(), NamedParameterSpec.X25519))) {
                throw new InvalidKeyException("not a private key of X25519");
            }
            scalar = own.getScalar().orElseThrow(InvalidKeyException::new);
        }

        @Override
        protected void engineInit(Key key, AlgorithmParameterSpec parameters, SecureRandom random) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected @Nullable Key engineDoPhase(Key other, boolean isLast) throws InvalidKeyException {
            byte[] shared = new byte[X25519.POINT_SIZE];
            if (!X25519.calculateAgreement(scalar, 0, publicBytes(other, NamedParameterSpec.X25519), 0, shared, 0)) {
                throw new InvalidKeyException("the point has a small order");
            }
            secret = shared;
            return null;
        }

        @Override
        protected byte[] engineGenerateSecret() {
            return Objects.requireNonNull(secret, "the key of the other side is missing");
        }

        @Override
        protected SecretKey engineGenerateSecret(String algorithm) {
            return new SecretKeySpec(engineGenerateSecret(), algorithm);
        }

        @Override
        protected int engineGenerateSecret(byte[] target, int offset) {
            throw new UnsupportedOperationException();
        }
    }
}
