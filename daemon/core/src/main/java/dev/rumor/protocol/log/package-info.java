/// The log of an origin: its records, and the positions in it.
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.log;
