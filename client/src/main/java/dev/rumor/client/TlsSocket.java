package dev.rumor.client;

import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.security.Token;
import dev.rumor.client.security.UnknownNodeException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/// Encrypts a connection with TLS 1.3, and performs the client's part of the [Handshake].
final class TlsSocket {

    private static final String[] PROTOCOLS = {Handshake.TLS_VERSION};

    /// Accepts each certificate, because [#authenticate] checks the node before the client sends any request.
    private static final X509TrustManager ANY_CERTIFICATE = new X509TrustManager() {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    };

    /// The node has closed the connection during the TLS handshake.
    static final class NotEncryptedException extends IOException {
        private static final long serialVersionUID = 1;

        NotEncryptedException(IOException cause) {
            // The port for clients answers with TLS or not at all. Java reports other bytes only in this message.
            super(
                    String.valueOf(cause.getMessage()).contains("nrecognized SSL message")
                            ? "it answered without TLS, like the HTTP port: use the port of --listen, 7400 by default"
                            : "it does not use encryption, or has closed the connection during the TLS handshake",
                    cause);
        }
    }

    /// @param socket a connection on which nothing was sent
    /// @param process see [Handshake#encodeProcess]
    /// @throws IOException with a sentence for the user if the node is not trusted
    /// @throws RumorException if the node refuses the credentials
    static Socket open(Socket socket, Credentials credentials, long process) throws IOException {
        Credentials.Loaded loaded;
        try {
            loaded = credentials.load();
        } catch (RumorException unreadable) {
            stayCounted(socket, credentials, process);
            throw unreadable;
        }
        SSLSocket encrypted = encrypt(socket, loaded, loaded.certificate());
        if (credentials.isLocal() && loaded.tokens().isEmpty()) {
            stayCounted(encrypted, credentials, process);
            throw RumorException.of(
                    ErrorCode.DENIED,
                    "this node needs credentials: use --token-file, or set RUMOR_DATA_DIR to its data directory");
        }
        try {
            authenticate(encrypted, loaded, process, true);
        } catch (CertificateException e) {
            String message = credentials.isLocal()
                    ? "it needs credentials: use --token-file, or set RUMOR_DATA_DIR to its data directory"
                    : "the node is not trusted: " + e.getMessage();
            boolean trustsKeys = loaded.tokens().stream()
                    .anyMatch(each -> !each.trust().keys().isEmpty());
            throw trustsKeys ? new UnknownNodeException(message, e) : new IOException(message, e);
        } catch (EOFException e) {
            throw new IOException("it closed the connection during the handshake", e);
        }
        return encrypted;
    }

    /// @param own null if the client has no certificate
    private static SSLSocket encrypt(Socket socket, Credentials.Loaded credentials, CertifiedKey own)
            throws IOException {
        // TLS sends a host name without encryption, but not an IP address.
        String host = socket.getInetAddress().getHostAddress();
        SSLSocket encrypted =
                (SSLSocket) context(own).getSocketFactory().createSocket(socket, host, socket.getPort(), true);
        configure(encrypted, credentials);
        try {
            encrypted.startHandshake();
        } catch (SSLException | SocketException e) {
            throw new NotEncryptedException(e);
        }
        return encrypted;
    }

    /// The node counts a process that it refuses, but only if it learns the id of that process.
    private static void stayCounted(Socket socket, Credentials credentials, long process) {
        credentials.lastUsable().filter(last -> process != 0).ifPresent(last -> {
            try {
                authenticate(
                        socket instanceof SSLSocket ready ? ready : encrypt(socket, last, null), last, process, false);
            } catch (IOException | CertificateException | RumorException expected) {
                // The caller reports the missing credentials, which are the cause.
            }
        });
    }

    private static void configure(SSLSocket socket, Credentials.Loaded credentials) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(PROTOCOLS);
        if (!credentials.trustsAuthority()) {
            TlsAlgorithms.avoidP256(parameters);
        }
        socket.setSSLParameters(parameters);
    }

    private static void authenticate(SSLSocket socket, Credentials.Loaded credentials, long process, boolean usesToken)
            throws IOException, CertificateException {
        byte[] greeting = Handshake.greeting(Handshake.CLIENT);
        byte[] answer = exchange(socket, Handshake.frame(greeting, List.of()));
        List<Handshake.Proof> proofs = Handshake.proofs(answer, Encoding.KEY_BYTES);
        byte[] challenge = Arrays.copyOf(answer, Encoding.KEY_BYTES);
        List<X509Certificate> server = Certificates.remote(socket.getSession());
        List<X509Certificate> client = Certificates.local(socket.getSession());

        Optional<Token> token = credentials.tokens().stream()
                .filter(each ->
                        proofs.stream().anyMatch(proof -> each.trust().keys().contains(Encoding.text(proof.key()))))
                .findFirst()
                .or(() -> credentials.tokens().stream().findFirst());
        token.map(Token::trust)
                .orElse(credentials.trust())
                .verify(server, proofs, Handshake.statement(Handshake.SERVER, greeting, challenge, server, client));

        byte[] statement = Handshake.statement(Handshake.CLIENT, greeting, challenge, server, client);
        List<Handshake.Proof> own = token.stream()
                .filter(each -> usesToken)
                .map(each -> each.key().prove(statement))
                .toList();
        byte[] refusal = exchange(socket, Handshake.frame(Handshake.encodeProcess(process), own));
        if (Arrays.equals(refusal, Encoding.utf8(Handshake.NOT_READY))) {
            throw RumorException.refused(ErrorCode.NOT_READY, Handshake.NOT_READY, 0, true);
        } else if (refusal.length > 0) {
            throw RumorException.of(
                    ErrorCode.DENIED, "the node refused this client: " + new String(refusal, StandardCharsets.UTF_8));
        }
    }

    private static byte[] exchange(Socket socket, byte[] frame) throws IOException {
        socket.getOutputStream().write(frame);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readUnsignedShort();
        if (size == Connection.HTTP_LENGTH >> Short.SIZE) {
            throw new IOException("it " + Connection.HTTP_ADVICE);
        } else if (size > Handshake.MAX_MESSAGE_BYTES) {
            throw Handshake.invalid();
        }
        byte[] message = new byte[size];
        in.readFully(message);
        return message;
    }

    /// @param own null if the client has no certificate
    private static SSLContext context(CertifiedKey own) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    own == null ? null : own.keyManagers(), new TrustManager[] {ANY_CERTIFICATE}, new SecureRandom());
            return context;
        } catch (GeneralSecurityException e) {
            throw RumorException.of(ErrorCode.DENIED, "cannot use TLS: " + e.getMessage());
        }
    }

    private TlsSocket() {}
}
