/// The keys and certificates of a node, the authentication of peers and clients, and the access file. Start with
/// [dev.rumor.security.NodeSecurity].
///
/// This package is internal and can change in any release.
package dev.rumor.security;
