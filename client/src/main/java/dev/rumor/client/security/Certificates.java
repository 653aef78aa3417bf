package dev.rumor.client.security;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// Reads and checks X.509 certificates. A certificate names its owner with a URI among its subject alternative
/// names: `rumor://CLUSTER/node/NAME` or `rumor://CLUSTER/client/NAME`.
public final class Certificates {

    public static final String NODE = "node";
    public static final String CLIENT = "client";

    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";

    private static final Integer URI_TYPE = 6;
    private static final Pattern URI = Pattern.compile("rumor://([\\w.-]{1,64})/(node|client)/([\\w.-]{1,64})");
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)(-----END CERTIFICATE-----)?");

    /// @param role [#NODE] or [#CLIENT]
    public record Owner(String cluster, String role, String name) {
        @Override
        public String toString() {
            return "rumor://" + cluster + "/" + role + "/" + name;
        }
    }

    /// Reads one or more certificates in PEM format.
    ///
    /// @throws IOException with a sentence for the user
    public static List<X509Certificate> read(Path file) throws IOException {
        List<X509Certificate> all = new ArrayList<>();
        Matcher block = PEM.matcher(CredentialFiles.readPem(file, "certificate"));
        try {
            while (block.find()) {
                all.addAll(decode(Base64.getMimeDecoder().decode(block.group(1))));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw new IOException("the file " + file + " contains an invalid certificate", e);
        }
        if (all.isEmpty()) {
            throw new IOException("the file " + file + " contains no certificate in PEM format");
        }
        return List.copyOf(all);
    }

    public static List<X509Certificate> decode(byte[] bytes) throws CertificateException {
        return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bytes)).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    public static byte[] encode(List<X509Certificate> certificates) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            for (X509Certificate each : certificates) {
                bytes.writeBytes(each.getEncoded());
            }
        } catch (CertificateException e) {
            throw new IllegalStateException(e);
        }
        return bytes.toByteArray();
    }

    /// The certificates of the other side; empty if it has sent none.
    public static List<X509Certificate> remote(SSLSession session) {
        try {
            return Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }

    /// The certificates that this side has sent.
    public static List<X509Certificate> local(SSLSession session) {
        Certificate[] chain = session.getLocalCertificates();
        return chain == null
                ? List.of()
                : Stream.of(chain).map(X509Certificate.class::cast).toList();
    }

    /// Returns the owner that a certificate names, without checking the signature.
    ///
    /// @throws CertificateException unless it names exactly one owner, so that a node is never a client too
    public static Owner owner(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        List<Owner> owners = Stream.ofNullable(names)
                .flatMap(Collection::stream)
                .filter(each -> URI_TYPE.equals(each.get(0)))
                .map(each -> URI.matcher(each.get(1).toString()))
                .filter(Matcher::matches)
                .map(uri -> new Owner(uri.group(1), uri.group(2), uri.group(3)))
                .toList();
        if (owners.size() != 1) {
            throw new CertificateException("the certificate needs exactly one subject alternative name of the form"
                    + " URI:rumor://CLUSTER/node/NAME or URI:rumor://CLUSTER/client/NAME");
        }
        return owners.get(0);
    }

    /// Checks that an authority has issued the first certificate of the chain for this cluster and role.
    ///
    /// @return the name of the owner
    /// @throws CertificateException with a sentence for the user
    public static String verify(
            List<X509Certificate> chain, List<X509Certificate> authorities, Instant time, String cluster, String role)
            throws CertificateException {
        if (chain.isEmpty()) {
            throw new CertificateException("the certificate is missing");
        }
        verifyChain(chain, authorities, time);
        Owner owner = owner(chain.get(0));
        if (!owner.cluster().equals(cluster) || !owner.role().equals(role)) {
            throw new CertificateException(
                    "the certificate is for " + owner + ", not for a " + role + " of cluster '" + cluster + "'");
        }
        verifyUsage(chain.get(0), role);
        return owner.name();
    }

    /// The role decides, not the direction of the connection: either node of a pair can connect first, and many
    /// authorities issue certificates for servers without `clientAuth`.
    private static void verifyUsage(X509Certificate certificate, String role) throws CertificateException {
        List<String> usages = certificate.getExtendedKeyUsage();
        boolean isNode = role.equals(NODE);
        if (usages != null && !usages.contains(ANY_USAGE) && !usages.contains(isNode ? SERVER_AUTH : CLIENT_AUTH)) {
            throw new CertificateException("the extended key usage of the certificate lacks "
                    + (isNode ? "serverAuth" : "clientAuth") + ", which a " + role + " needs");
        }
    }

    private static void verifyChain(List<X509Certificate> chain, List<X509Certificate> authorities, Instant time)
            throws CertificateException {
        List<X509Certificate> path = Stream.concat(
                        Stream.of(chain.get(0)), chain.stream().skip(1).takeWhile(each -> !authorities.contains(each)))
                .toList();
        if (time.isBefore(validFrom(path)) || time.isAfter(validUntil(path))) {
            throw new CertificateException(
                    "the certificate is valid only from " + validFrom(path) + " to " + validUntil(path));
        }
        try {
            PKIXParameters parameters = new PKIXParameters(authorities.stream()
                    .map(each -> new TrustAnchor(each, null))
                    .collect(Collectors.toSet()));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(time));
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
        } catch (GeneralSecurityException e) {
            throw new CertificateException("the certificate is not from a trusted authority", e);
        }
    }

    /// The first time at which all these certificates are valid.
    public static Instant validFrom(List<X509Certificate> chain) {
        return chain.stream()
                .map(each -> each.getNotBefore().toInstant())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /// The time at which the first of these certificates expires.
    public static Instant validUntil(List<X509Certificate> chain) {
        return chain.stream()
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private Certificates() {}
}
