/// The encodings and limits that both sides of the client protocol use, and the check of their libraries. They need no
/// public type.
///
/// This package is internal and can change in any release.
package dev.rumor.client.wire;
