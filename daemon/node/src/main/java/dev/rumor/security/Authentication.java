package dev.rumor.security;

import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Handshake;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/// A node's part of the [Handshake] on one connection.
public final class Authentication {

    private static final byte[] EMPTY = {};

    private final NodeSecurity security;
    private final boolean isServer;
    private final List<X509Certificate> local;
    private final List<X509Certificate> remote;
    private final Consumer<byte[]> send;
    private byte[] greeting;
    private byte[] challenge;
    private Identity identity;

    /// Starts after the TLS handshake.
    ///
    /// @param isServer whether this node has accepted the connection
    public Authentication(NodeSecurity security, SSLSession session, boolean isServer, Consumer<byte[]> send) {
        this.security = security;
        this.isServer = isServer;
        this.local = Certificates.local(session);
        this.remote = Certificates.remote(session);
        this.send = send;
        if (!isServer) {
            greeting = Handshake.greeting(Handshake.PEER);
            send.accept(Handshake.frame(greeting, List.of()));
        }
    }

    /// Handles a message without its length.
    ///
    /// @return the other side, if both sides have now accepted each other
    /// @throws SSLException with a sentence for the user if one side refuses the other
    public Optional<Identity> receive(byte[] message) throws SSLException {
        boolean isLast = challenge != null;
        if (isServer && !isLast) {
            answerGreeting(message);
        } else if (isServer) {
            answerProofs(message);
        } else if (!isLast) {
            answerChallenge(message);
        } else {
            checkResult(message);
        }
        return isLast ? Optional.of(identity) : Optional.empty();
    }

    private void answerGreeting(byte[] message) throws SSLException {
        if (message.length != 1 + Encoding.KEY_BYTES
                || message[0] != Handshake.PEER && message[0] != Handshake.CLIENT) {
            throw Handshake.invalid();
        }
        greeting = message;
        challenge = Encoding.random();
        send.accept(Handshake.frame(challenge, security.prove(statement(Handshake.SERVER))));
    }

    /// Sends the proofs even to a node that is not trusted, so that both nodes can log the reason. The proofs are
    /// valid only for this connection.
    private void answerChallenge(byte[] message) throws SSLException {
        challenge = Arrays.copyOf(message, Encoding.KEY_BYTES);
        identity = identify(Handshake.SERVER, Handshake.proofs(message, Encoding.KEY_BYTES));
        send.accept(Handshake.frame(EMPTY, security.prove(statement(Handshake.PEER))));
    }

    private void answerProofs(byte[] message) throws SSLException {
        long process = greeting[0] == Handshake.CLIENT ? Handshake.decodeProcess(message) : 0;
        identity = identify(greeting[0], Handshake.proofs(message, process == 0 ? 0 : Long.BYTES));
        Optional<String> refusal = security.refusal(identity);
        send.accept(Handshake.frame(Encoding.utf8(refusal.orElse("")), List.of()));
        if (refusal.isPresent()) {
            throw new RefusalException(refusal.get(), process);
        }
    }

    private void checkResult(byte[] message) throws SSLException {
        Optional<String> refusal = security.refusal(identity);
        if (refusal.isPresent()) {
            throw new SSLException(refusal.get());
        }
        if (message.length > 0) {
            throw new SSLException("it refused this node: " + new String(message, StandardCharsets.UTF_8));
        }
    }

    private Identity identify(byte role, List<Handshake.Proof> proofs) throws SSLException {
        boolean isPeer = role != Handshake.CLIENT;
        if (isPeer ? proofs.isEmpty() || remote.isEmpty() : proofs.size() > 1) {
            throw Handshake.invalid();
        }
        byte[] statement = statement(role);
        if (!proofs.stream().allMatch(each -> NodeKey.verify(each.key(), statement, each.signature()))) {
            throw new SSLException("its signature is not valid for this connection");
        }
        return new Identity(isPeer, proofs.stream().map(Handshake.Proof::key).toList(), remote, Instant.now());
    }

    private byte[] statement(byte role) {
        return Handshake.statement(role, greeting, challenge, isServer ? local : remote, isServer ? remote : local);
    }
}
