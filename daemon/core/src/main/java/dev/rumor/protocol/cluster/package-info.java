/// The member list, which all members share.
///
/// This package is internal and can change in any release.
package dev.rumor.protocol.cluster;
