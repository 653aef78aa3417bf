package dev.rumor.net;

import dev.rumor.client.CheckDefinition;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.NullMarked;

/// The TLS client of checks. Its first use reads files, so no event loop may call it.
@NullMarked
final class CheckTls {

    /// A resumed session skips the certificate, and would hide its expiry.
    private static final int SESSION_SECONDS = 60;

    private final Map<String, String> environment;

    /// By whether they accept any certificate. Creating one is slow.
    private final Map<Boolean, SSLContext> contexts = new ConcurrentHashMap<>();

    CheckTls(Map<String, String> environment) {
        this.environment = environment;
    }

    static boolean isUsedBy(CheckDefinition check) {
        return check.kind() == CheckDefinition.Kind.HTTP
                ? check.target().toLowerCase(Locale.ROOT).startsWith("https:")
                : check.usesTls();
    }

    /// Empty for a check without TLS.
    Optional<SSLEngine> engine(CheckDefinition check) {
        if (!isUsedBy(check)) {
            return Optional.empty();
        }
        InetSocketAddress target = check.endpoint().orElseThrow();
        String name = (check.tlsServerName().isEmpty() ? target.getHostString() : check.tlsServerName())
                .replaceFirst("\\.$", "");
        SSLEngine engine =
                contexts.computeIfAbsent(check.skipVerify(), this::context).createSSLEngine(name, target.getPort());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(check.skipVerify() ? null : "HTTPS");
        parameters.setServerNames(serverNames(name));
        if (check.kind() == CheckDefinition.Kind.GRPC) {
            parameters.setApplicationProtocols(new String[] {"h2"});
        }
        engine.setSSLParameters(parameters);
        return Optional.of(engine);
    }

    /// By itself, Java sends no name that lacks a dot. It cannot send one with an underscore.
    private static List<SNIServerName> serverNames(String name) {
        try {
            return NetUtil.isValidIpV4Address(name) ? List.of() : List.of(new SNIHostName(name));
        } catch (IllegalArgumentException notAHostName) {
            return List.of();
        }
    }

    private SSLContext context(boolean skipsVerification) {
        try {
            TrustManagerFactory trust =
                    skipsVerification ? InsecureTrustManagerFactory.INSTANCE : HostAuthorities.load(environment);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot set up TLS: " + e.getMessage(), e);
        }
    }

    /// Omits the messages of the exceptions, which quote names and bytes of the server.
    static String describe(Throwable failure) {
        String reason = "the server refused the handshake, or does not use TLS";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            reason = switch (cause) {
                case NotSslRecordException _ -> "the server does not use TLS";
                case CertificateExpiredException _ -> "the certificate has expired";
                case CertificateNotYetValidException _ -> "the certificate is not valid yet";
                case CertificateParsingException _ -> "the certificate is malformed, for example without an issuer";
                // The validation of the chain throws subclasses.
                case CertificateException e
                when e.getClass() == CertificateException.class -> "the certificate is not valid for this server name";
                case CertificateException _ -> "this host does not trust the certificate";
                default -> reason;
            };
        }
        return "TLS failed: " + reason;
    }
}
