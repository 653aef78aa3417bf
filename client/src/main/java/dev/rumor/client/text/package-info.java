/// Parses and formats text for users: sizes, times, patterns and JSON objects. It needs no public type.
///
/// This package is internal and can change in any release.
package dev.rumor.client.text;
