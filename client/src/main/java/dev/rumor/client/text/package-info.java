/// Formats values for users: JSON, sizes and times, and text that is safe to print on a terminal.
///
/// This package is internal and can change in any release.
package dev.rumor.client.text;
