/// Converts messages to bytes and back. Other packages of the node do not use protobuf. Each subpackage uses only those
/// above it in the table.
///
/// | Package | Purpose |
/// |---|---|
/// | `frame` | frames, and the limits for untrusted bytes |
/// | `records` | records, runs and cursors |
/// | `peers` | the messages between nodes |
/// | `questions` | the content of questions to other members, and of their answers |
/// | `entries` | the stored form of services and checks |
/// | `clients` | the requests of clients and the replies; explains how to add an operation |
///
/// This package is internal and can change in any release.
package dev.rumor.wire;
