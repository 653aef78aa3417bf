package dev.rumor.client.security;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/// A private key for TLS and its certificate.
///
/// @param chain the certificate of the key, followed by the certificates of intermediate authorities
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {

    /// @throws IOException with a sentence for the user
    public static CertifiedKey read(Path certificateFile, Path keyFile) throws IOException {
        List<X509Certificate> chain = Certificates.read(certificateFile);
        PKCS8EncodedKeySpec encoded = PrivateKeyFile.read(keyFile, chain.get(0).getPublicKey());
        String mismatch = "the key " + keyFile + " does not belong to the certificate " + certificateFile;
        try {
            PrivateKey key = KeyFactory.getInstance(chain.get(0).getPublicKey().getAlgorithm())
                    .generatePrivate(encoded);
            CertifiedKey result = new CertifiedKey(key, chain);
            byte[] sample = Encoding.hash("key check");
            if (!verify(chain.get(0), sample, result.sign(sample))) {
                throw new IOException(mismatch);
            }
            return result;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(mismatch + ", or is not an RSA, EC or EdDSA key", e);
        }
    }

    public KeyManager[] keyManagers() throws GeneralSecurityException, IOException {
        return keyManagers(List.of(this));
    }

    /// TLS uses the key whose algorithm the other side prefers.
    public static KeyManager[] keyManagers(List<CertifiedKey> keys) throws GeneralSecurityException, IOException {
        // The store exists only in memory. PKCS #12 would spend time on encrypting the key.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (CertifiedKey each : keys) {
            store.setKeyEntry("own " + store.size(), each.key, new char[0], each.chain.toArray(new X509Certificate[0]));
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    public byte[] sign(byte[] statement) throws GeneralSecurityException {
        Signature signer = algorithm(chain.get(0));
        signer.initSign(key);
        signer.update(statement);
        return signer.sign();
    }

    public static boolean verify(X509Certificate certificate, byte[] statement, byte[] signature)
            throws GeneralSecurityException {
        Signature verifier = algorithm(certificate);
        verifier.initVerify(certificate.getPublicKey());
        verifier.update(statement);
        return verifier.verify(signature);
    }

    private static Signature algorithm(X509Certificate certificate) throws GeneralSecurityException {
        return Signature.getInstance(
                switch (certificate.getPublicKey().getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> "EdDSA";
                });
    }

    /// Omits the key, so that it never appears in a log.
    @Override
    public String toString() {
        return chain.get(0).getSubjectX500Principal().toString();
    }
}
