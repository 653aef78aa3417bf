package dev.rumor.net;

import dev.rumor.client.text.TerminalText;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the certificate authorities of the JVM and of the host. The places are those of Go, and thus of Consul.
@NullMarked
final class HostAuthorities {

    private static final Logger LOG = LoggerFactory.getLogger(HostAuthorities.class);

    /// Only the first readable one counts.
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/pki/tls/cacert.pem",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final String DIRECTORIES = "/etc/ssl/certs:/etc/pki/tls/certs";
    private static final int MAX_FILE_BYTES = 8 << 20;

    /// Parsers for whole files stop at the first damaged entry.
    private static final Pattern ENTRY =
            Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*+)-----END CERTIFICATE-----");

    private HostAuthorities() {}

    static TrustManagerFactory load(Map<String, String> environment) throws GeneralSecurityException, IOException {
        Set<Certificate> authorities = new HashSet<>(ofJvm());
        authorities.addAll(ofBundle(environment.getOrDefault("SSL_CERT_FILE", "")));
        String directories = environment.getOrDefault("SSL_CERT_DIR", "");
        for (String directory : (directories.isEmpty() ? DIRECTORIES : directories).split(":")) {
            // An empty name would mean the working directory.
            File[] files = directory.isEmpty() ? null : new File(directory).listFiles();
            Stream.ofNullable(files).flatMap(Stream::of).forEach(file -> authorities.addAll(read(file)));
        }
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate each : authorities) {
            store.setCertificateEntry(String.valueOf(store.size()), each);
        }
        return trusting(store);
    }

    private static TrustManagerFactory trusting(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory;
    }

    private static List<X509Certificate> ofJvm() {
        try {
            return List.of(((X509TrustManager) trusting(null).getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException e) {
            LOG.warn("checks cannot use the trust store of the JVM: {}", e.getMessage());
            return List.of();
        }
    }

    private static List<Certificate> ofBundle(String configured) {
        if (configured.isEmpty()) {
            return BUNDLES.stream()
                    .map(File::new)
                    .filter(File::canRead)
                    .findFirst()
                    .map(HostAuthorities::read)
                    .orElse(List.of());
        }
        List<Certificate> found = read(new File(configured));
        if (found.isEmpty()) {
            LOG.warn("SSL_CERT_FILE is not a readable file with certificates in PEM format: {}", configured);
        }
        return found;
    }

    private static List<Certificate> read(File file) {
        if (!file.isFile()) {
            return List.of(); // a pipe would block
        }
        try (InputStream in = new FileInputStream(file)) {
            return ENTRY.matcher(new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.ISO_8859_1))
                    .results()
                    .flatMap(entry -> parse(entry.group(1), file).stream())
                    .toList();
        } catch (IOException e) {
            return List.of(); // these directories often hold private keys too
        }
    }

    private static Optional<Certificate> parse(String base64, File source) {
        try {
            InputStream der = new ByteArrayInputStream(Base64.getMimeDecoder().decode(base64));
            return Optional.of(CertificateFactory.getInstance("X.509").generateCertificate(der));
        } catch (CertificateException | IllegalArgumentException e) {
            LOG.warn("checks ignore a damaged certificate in {}", TerminalText.escape(source.toString()));
            return Optional.empty();
        }
    }
}
