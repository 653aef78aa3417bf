/// Converts the messages of the protocol to the frames of peer.proto, and back.
///
/// | Class | Purpose |
/// |---|---|
/// | `PeerCodec` | the entry point, with the limits of all fields |
/// | `PeerEncoder`, `PeerDecoder` | convert each message; the decoder checks its values |
/// | `ClaimCodec`, `LivenessCodec`, `QueryCodec`, `RouteCodec` | the messages of one mechanism each |
/// | `RunsFrame` | the fast path for frames with runs |
/// | `HandshakeFields`, `Lineage` | the fields of the handshake that only the host reads |
///
/// This package is internal and can change in any release.
package dev.rumor.wire.peers;
