/// Converts messages to bytes and back. Other packages of the node do not use protobuf. Each subpackage uses only those
/// above it in the table.
///
/// | Package | Purpose |
/// |---|---|
/// | `mapping` | the values of the client library, from and to the messages of the client protocol |
/// | `frame` | frames, and the limits for untrusted bytes |
/// | `records` | records, runs and cursors |
/// | `peers` | the messages between nodes |
/// | `questions` | the content of questions to other members, and of their answers |
/// | `entries` | the stored form of services and checks |
/// | `clients` | the requests of clients and the replies; explains how to add an operation |
///
/// **How formats grow.** An older node can count a change of keys that it cannot decode as applied, and a comparison of
/// the maps then deletes the key on other members. Such a change must therefore never reach it, not even through other
/// nodes. A node saves a new cluster version before its next write, and repeats its hello message on each connection
/// before its next message. A peer then takes over the version and refuses its own older peers, or it closes the
/// connection. A node encodes keys in the oldest `Format` that can express them.
///
/// * For a field of a write, add a tag to `Attributes`. Older nodes keep and forward a field with an even tag, and
///   refuse to decode one with an odd tag.
/// * For data of Rumor itself, use `SystemKeys`, which `get`, `list`, `watch` and `export` do not show.
/// * For a record that older nodes cannot apply, state the cluster version in its `Run.Draft`. The node raises the
///   version, or rejects the request and names the members to upgrade.
/// * For a message, start with `peer.proto` and `Message`; the compiler and `PeerCodecTest` report the other places.
///   Send it only if the cluster version allows it, because an older node can close the connection.
/// * For a field of a member, add a name to `Details`. A node publishes it only if the cluster version allows it,
///   because older nodes can sign a fixed list of fields.
/// * For a field of a client request, check `versions()` first, because an older daemon ignores the field.
///
/// This package is internal and can change in any release.
package dev.rumor.wire;
