package dev.rumor.security;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/// The credentials that the other side of a connection has proved. [NodeSecurity] decides whether they are accepted.
///
/// @param keys for a peer, its identity key and the keys of its secrets; for a client, the key of its token, if any
/// @param chain the TLS certificates
/// @param time the time of the handshake; a connection remains open if a certificate expires later
public record Identity(boolean isPeer, List<byte[]> keys, List<X509Certificate> chain, Instant time) {}
