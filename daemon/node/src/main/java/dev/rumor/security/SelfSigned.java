package dev.rumor.security;

import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.Encoding;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.RuntimeOperatorException;
import org.bouncycastle.util.IPAddress;

/// Creates the keys and certificates of a node that has no certificate authority.
final class SelfSigned {

    /// The certificate never expires, because the clocks of the hosts can be wrong.
    static final Date BEGIN = Date.from(Instant.EPOCH);

    static final Date END = Date.from(Instant.parse("9999-12-31T23:59:59Z"));

    private static final String KEY_FILE = "https.key";

    /// From RFC 8410.
    static final ASN1ObjectIdentifier ED25519 = new ASN1ObjectIdentifier("1.3.101.112");

    /// Reads the certificate for HTTPS from the data directory, or creates it.
    static CertifiedKey open(Path directory, List<String> hosts) throws IOException {
        Optional<CertifiedKey> saved = read(directory);
        if (saved.isPresent()) {
            return saved.get();
        }
        CertifiedKey created = generate(hosts);
        PrivateFiles.write(
                directory.resolve(KEY_FILE), pem("PRIVATE KEY", created.key().getEncoded()));
        PrivateFiles.write(
                directory.resolve(NodeSecurity.HTTPS_CERTIFICATE_FILE),
                pem("CERTIFICATE", Certificates.encode(created.chain())));
        return created;
    }

    static Optional<CertifiedKey> read(Path directory) throws IOException {
        Path certificate = directory.resolve(NodeSecurity.HTTPS_CERTIFICATE_FILE);
        return Files.exists(certificate)
                ? Optional.of(CertifiedKey.read(certificate, directory.resolve(KEY_FILE)))
                : Optional.empty();
    }

    /// The same key with another certificate.
    static CertifiedKey withCertificate(CertifiedKey own, byte[] certificate) throws IOException {
        try {
            return new CertifiedKey(own.key(), Certificates.decode(certificate));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create a certificate: " + e.getMessage(), e);
        }
    }

    static String pem(String type, byte[] bytes) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n";
    }

    /// Uses P-256, which all TLS libraries support.
    ///
    /// @param hosts the host names and IP addresses for which the certificate is valid; may be empty
    static CertifiedKey generate(List<String> hosts) throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            return certify(keys, hosts, new Signer(X9ObjectIdentifiers.ecdsa_with_SHA256, data -> sign(keys, data)));
        } catch (GeneralSecurityException | RuntimeOperatorException e) {
            throw new IOException("cannot create a certificate: " + e.getMessage(), e);
        }
    }

    /// For the handshakes between nodes, see [HandshakeProvider].
    static CertifiedKey generateEd25519() throws IOException {
        byte[] seed = Encoding.random();
        NodeKey key = new NodeKey(seed);
        Signer signer = new Signer(ED25519, key::sign);
        byte[] encoded = new SubjectPublicKeyInfo(signer.getAlgorithmIdentifier(), key.publicKey()).getEncoded();
        try {
            KeyFactory factory = KeyFactory.getInstance("Ed25519");
            KeyPair keys = new KeyPair(
                    factory.generatePublic(new X509EncodedKeySpec(encoded)),
                    factory.generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed)));
            return certify(keys, List.of(), signer);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create a certificate: " + e.getMessage(), e);
        }
    }

    private static CertifiedKey certify(KeyPair keys, List<String> hosts, Signer signer)
            throws GeneralSecurityException, IOException {
        BigInteger number = new BigInteger(Long.SIZE, new SecureRandom());
        // Clients that trust the certificates of several nodes look them up by this name.
        X500Name name = new X500Name("CN=rumor " + number.toString(16));
        JcaX509v3CertificateBuilder builder =
                new JcaX509v3CertificateBuilder(name, number, BEGIN, END, name, keys.getPublic());
        if (!hosts.isEmpty()) {
            builder.addExtension(Extension.subjectAlternativeName, false, names(hosts));
        }
        return new CertifiedKey(
                keys.getPrivate(), Certificates.decode(builder.build(signer).getEncoded()));
    }

    private static byte[] sign(KeyPair keys, byte[] content) {
        try {
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(keys.getPrivate());
            signature.update(content);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new RuntimeOperatorException(e.getMessage(), e);
        }
    }

    /// The signer of Bouncy Castle loads hundreds of classes for other algorithms, which remain in memory.
    static final class Signer implements ContentSigner {

        private final ByteArrayOutputStream content = new ByteArrayOutputStream();
        private final ASN1ObjectIdentifier algorithm;
        private final UnaryOperator<byte[]> sign;

        Signer(ASN1ObjectIdentifier algorithm, UnaryOperator<byte[]> sign) {
            this.algorithm = algorithm;
            this.sign = sign;
        }

        @Override
        public AlgorithmIdentifier getAlgorithmIdentifier() {
            return new AlgorithmIdentifier(algorithm);
        }

        @Override
        public OutputStream getOutputStream() {
            return content;
        }

        @Override
        public byte[] getSignature() {
            return sign.apply(content.toByteArray());
        }
    }

    static GeneralNames names(List<String> hosts) {
        return new GeneralNames(hosts.stream()
                .distinct()
                .map(each ->
                        new GeneralName(IPAddress.isValid(each) ? GeneralName.iPAddress : GeneralName.dNSName, each))
                .toArray(GeneralName[]::new));
    }

    private SelfSigned() {}
}
