package dev.rumor.security;

import dev.rumor.client.security.CertifiedKey;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HexFormat;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.jspecify.annotations.NullMarked;

/// Lets an HTTPS client verify a daemon with the `server` keys of its token file.
///
/// The client asks for the name `ID[.ID].key.rumor.internal`, with the [#id] of each key. The daemon signs its
/// certificate with one of these keys, as the issuer `CN=ID`. The client gives each key to its TLS library as the
/// authority of that name. Released clients depend on both names.
///
/// No other signature of these keys is valid for a certificate: they sign only hashes of 32 bytes, and texts that
/// begin with a word.
@NullMarked
final class TokenProof {

    static final String DOMAIN = ".key.rumor.internal";

    static String id(NodeKey key) {
        return HexFormat.of().formatHex(key.publicKey(), 0, 8);
    }

    static CertifiedKey issue(CertifiedKey own, NodeKey issuer) throws IOException {
        byte[] publicKey = own.chain().getFirst().getPublicKey().getEncoded();
        X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                new X500Name("CN=" + id(issuer)),
                BigInteger.ONE,
                SelfSigned.BEGIN,
                SelfSigned.END,
                new X500Name("CN=rumor"),
                SubjectPublicKeyInfo.getInstance(publicKey));
        return SelfSigned.withCertificate(
                own,
                builder.build(new SelfSigned.Signer(SelfSigned.ED25519, issuer::sign))
                        .getEncoded());
    }

    private TokenProof() {}
}
