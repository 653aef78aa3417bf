/// The Java client: [dev.rumor.client.RumorClient] and the value types that it shares with an embedded node. It
/// needs Java 17 and no library except protobuf.
///
/// This package is public API, see `docs/reference/java.md`. Its subpackages are not.
package dev.rumor.client;
