/// Encodes and decodes the messages that a node exchanges with other nodes and with clients.
/// [dev.rumor.wire.Framing] splits the bytes of a connection into frames. [dev.rumor.wire.PeerCodec] and
/// [dev.rumor.wire.ClientCodec] decode the frames. Other packages of the node do not use protobuf.
///
/// This package is internal and can change in any release.
package dev.rumor.wire;
