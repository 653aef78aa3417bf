package dev.rumor.security;

import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.CertifiedKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.RuntimeOperatorException;
import org.bouncycastle.util.IPAddress;

/// Creates the P-256 keys and certificates of a node that has no certificate authority.
final class SelfSigned {

    /// The certificate never expires, because the clocks of the hosts can be wrong.
    private static final Date BEGIN = Date.from(Instant.EPOCH);

    private static final Date END = Date.from(Instant.parse("9999-12-31T23:59:59Z"));

    private static final String KEY_FILE = "https.key";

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

    static String pem(String type, byte[] bytes) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n";
    }

    /// @param hosts the host names and IP addresses for which the certificate is valid; may be empty
    static CertifiedKey generate(List<String> hosts) throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            BigInteger number = new BigInteger(Long.SIZE, new SecureRandom());
            // Clients that trust the certificates of several nodes look them up by this name.
            X500Name name = new X500Name("CN=rumor " + number.toString(16));
            JcaX509v3CertificateBuilder builder =
                    new JcaX509v3CertificateBuilder(name, number, BEGIN, END, name, keys.getPublic());
            if (!hosts.isEmpty()) {
                builder.addExtension(Extension.subjectAlternativeName, false, names(hosts));
            }
            byte[] encoded = builder.build(new Signer(keys.getPrivate())).getEncoded();
            return new CertifiedKey(keys.getPrivate(), Certificates.decode(encoded));
        } catch (GeneralSecurityException | RuntimeOperatorException e) {
            throw new IOException("cannot create a certificate: " + e.getMessage(), e);
        }
    }

    /// The signer of Bouncy Castle loads hundreds of classes for other algorithms, which remain in memory.
    private static final class Signer implements ContentSigner {
        private final ByteArrayOutputStream content = new ByteArrayOutputStream();
        private final PrivateKey key;

        Signer(PrivateKey key) {
            this.key = key;
        }

        @Override
        public AlgorithmIdentifier getAlgorithmIdentifier() {
            return new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
        }

        @Override
        public OutputStream getOutputStream() {
            return content;
        }

        @Override
        public byte[] getSignature() {
            try {
                Signature signature = Signature.getInstance("SHA256withECDSA");
                signature.initSign(key);
                signature.update(content.toByteArray());
                return signature.sign();
            } catch (GeneralSecurityException e) {
                throw new RuntimeOperatorException(e.getMessage(), e);
            }
        }
    }

    private static GeneralNames names(List<String> hosts) {
        return new GeneralNames(hosts.stream()
                .distinct()
                .map(each ->
                        new GeneralName(IPAddress.isValid(each) ? GeneralName.iPAddress : GeneralName.dNSName, each))
                .toArray(GeneralName[]::new));
    }

    private SelfSigned() {}
}
