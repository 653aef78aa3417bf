package dev.rumor.security;

import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.CertifiedKey;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// Issues certificates for tests.
public final class TestAuthority {

    private final String algorithm;
    private final CertifiedKey root;

    public TestAuthority() throws IOException {
        algorithm = "EC";
        root = SelfSigned.generate(List.of());
    }

    /// @param algorithm of all keys: `RSA`, `EC` or `Ed25519`
    public TestAuthority(String algorithm) throws Exception {
        this.algorithm = algorithm;
        KeyPair keys = generateKeys();
        X500Name name = new X500Name("CN=authority");
        Date end = Date.from(Instant.now().plus(Duration.ofDays(365)));
        X509CertificateHolder certificate = new JcaX509v3CertificateBuilder(
                        name, BigInteger.ONE, Date.from(Instant.EPOCH), end, name, keys.getPublic())
                .build(signer(keys.getPrivate()));
        root = new CertifiedKey(
                keys.getPrivate(), List.of(new JcaX509CertificateConverter().getCertificate(certificate)));
    }

    private KeyPair generateKeys() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("EC")) {
            generator.initialize(256);
        }
        return generator.generateKeyPair();
    }

    private ContentSigner signer(PrivateKey key) throws Exception {
        String signature =
                Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA").getOrDefault(algorithm, algorithm);
        return new JcaContentSignerBuilder(signature).build(key);
    }

    /// Unlike nodes, the TLS client of Java requires the mark of an authority.
    public String markedPem() throws Exception {
        X509Certificate plain = root.chain().getFirst();
        return sign(new JcaX509v3CertificateBuilder(
                        plain,
                        BigInteger.TWO,
                        plain.getNotBefore(),
                        plain.getNotAfter(),
                        plain.getSubjectX500Principal(),
                        plain.getPublicKey())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true)));
    }

    private String sign(X509v3CertificateBuilder builder) throws Exception {
        return SelfSigned.pem("CERTIFICATE", builder.build(signer(root.key())).getEncoded());
    }

    String pem() {
        return SelfSigned.pem("CERTIFICATE", Certificates.encode(root.chain()));
    }

    /// Writes a key and its certificate to one file.
    ///
    /// @param owner for example `default/node/n1`
    public Path issue(Path file, String owner) throws Exception {
        return issue(file, owner, Instant.now().plus(Duration.ofDays(90)));
    }

    public Path issue(Path file, String owner, Instant end, KeyPurposeId... usages) throws Exception {
        return issue(file, new GeneralName(GeneralName.uniformResourceIdentifier, "rumor://" + owner), end, usages);
    }

    /// @param days negative for an expired certificate
    public Path issueForHost(Path file, String host, int days) throws Exception {
        return issue(
                file, new GeneralName(GeneralName.dNSName, host), Instant.now().plus(Duration.ofDays(days)));
    }

    private Path issue(Path file, GeneralName name, Instant end, KeyPurposeId... usages) throws Exception {
        KeyPair keys = generateKeys();
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                        root.chain().getFirst(),
                        BigInteger.ONE,
                        Date.from(end.minus(Duration.ofDays(100))),
                        Date.from(end),
                        new X500Name("CN=test"),
                        keys.getPublic())
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(name));
        if (usages.length > 0) {
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usages));
        }
        PrivateFiles.write(
                file,
                sign(builder) + SelfSigned.pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        return file;
    }
}
