/// The formats of secrets, tokens, certificates and rights, which nodes and clients share. Applications need only
/// [dev.rumor.client.Credentials].
///
/// This package is internal and can change in any release.
package dev.rumor.client.security;
