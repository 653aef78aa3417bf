/// Decodes the requests of clients about rollouts, and creates their results.
///
/// This package is internal and can change in any release.
package dev.rumor.wire.rollouts;
