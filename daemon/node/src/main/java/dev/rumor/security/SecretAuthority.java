package dev.rumor.security;

import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Encoding;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.jspecify.annotations.NullMarked;

/// The authority for HTTPS that each member derives from the secret. So a client verifies all daemons with one file,
/// also those that start later or lose their data. It admits no peer and no client.
///
/// Clients keep its certificate, so the key and the name of a secret must be the same in all releases.
@NullMarked
public final class SecretAuthority {

    /// Browsers do not support certificates that are signed with Ed25519.
    private static final ECDomainParameters CURVE = new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));

    private final ECPrivateKeyParameters key;
    private final SubjectPublicKeyInfo publicKey;
    private final byte[] id;
    private final X500Name name;

    /// @param seed one of [ClusterSecrets#authoritySeeds]
    SecretAuthority(byte[] seed) {
        BigInteger number = new BigInteger(1, seed)
                .mod(CURVE.getN().subtract(BigInteger.ONE))
                .add(BigInteger.ONE);
        byte[] point =
                new FixedPointCombMultiplier().multiply(CURVE.getG(), number).getEncoded(false);
        key = new ECPrivateKeyParameters(number, CURVE);
        publicKey = new SubjectPublicKeyInfo(
                new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, X9ObjectIdentifiers.prime256v1), point);
        id = identify(point);
        name = new X500Name("CN=rumor authority " + HexFormat.of().formatHex(id));
    }

    /// Returns one certificate for each secret in the file, in PEM format.
    ///
    /// @throws IOException with a sentence for the user
    public static String certificates(Path secretFile) throws IOException {
        StringBuilder text = new StringBuilder();
        for (byte[] seed : ClusterSecrets.read(secretFile).authoritySeeds()) {
            text.append(SelfSigned.pem("CERTIFICATE", new SecretAuthority(seed).certificate()));
        }
        return text.toString();
    }

    private byte[] certificate() throws IOException {
        return sign(begin(id, name, publicKey)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
                .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(id)));
    }

    /// Certifies the key of a daemon for these host names.
    CertifiedKey issue(CertifiedKey own, List<String> hosts) throws IOException {
        byte[] encoded = own.chain().getFirst().getPublicKey().getEncoded();
        byte[] serial = identify(encoded, Encoding.utf8(String.join(",", hosts)));
        X500Name subject = new X500Name("CN=rumor " + HexFormat.of().formatHex(serial));
        byte[] issued = sign(begin(serial, subject, SubjectPublicKeyInfo.getInstance(encoded))
                .addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(id))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addExtension(Extension.subjectAlternativeName, false, SelfSigned.names(hosts)));
        return SelfSigned.withCertificate(own, issued);
    }

    private X509v3CertificateBuilder begin(byte[] serial, X500Name subject, SubjectPublicKeyInfo subjectKey) {
        return new X509v3CertificateBuilder(
                name, new BigInteger(1, serial), SelfSigned.BEGIN, SelfSigned.END, subject, subjectKey);
    }

    /// The signature is deterministic (RFC 6979), so the exception that a user has saved in a browser survives a
    /// restart of the daemon.
    private byte[] sign(X509v3CertificateBuilder builder) throws IOException {
        DSADigestSigner signer =
                new DSADigestSigner(new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
        signer.init(true, key);
        return builder.build(new SelfSigned.Signer(X9ObjectIdentifiers.ecdsa_with_SHA256, content -> {
                    signer.update(content, 0, content.length);
                    return signer.generateSignature();
                }))
                .getEncoded();
    }

    private static byte[] identify(byte[]... parts) {
        return Arrays.copyOf(Encoding.hash("certificate id", parts), 16);
    }
}
